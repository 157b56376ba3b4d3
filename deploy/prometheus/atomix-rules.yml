# Alerts for Atomix. List this file under rule_files in prometheus.yml, or make its content
# the spec of a PrometheusRule.
#
# The instances with the same labels "namespace" and "job" count as one cluster, and
# "namespace" may be absent. Keep your own alert for instances that are down.
groups:
  - name: atomix-work
    rules:
      - alert: AtomixJobFailing
        expr: max by (namespace, job, name) (atomix_jobs_failing) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The last run of the job {{ $labels.name }} has failed or was abandoned. Repeat it from its history in the console.

      - alert: AtomixJobRunFailed
        expr: |
          sum by (namespace, job, name) (increase(atomix_jobs_runs_seconds_count{outcome=~"failed|timed_out"}[15m])) > 0
          unless max by (namespace, job, name) (atomix_jobs_failing) > 0
        for: 1m
        labels: {severity: info}
        annotations:
          summary: The job {{ $labels.name }} works now, but a recent run has failed. Check whether it has to be repeated.

      - alert: AtomixJobOverdue
        expr: max by (namespace, job, name) (atomix_jobs_overdue_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The job {{ $labels.name }} has been due for five minutes, and no instance has started it.

      # Raise the two hours in these two rules if your work may take longer.
      - alert: AtomixJobStuck
        expr: max by (namespace, job, name) (atomix_jobs_running_seconds) > 2 * 3600
        labels: {severity: warning}
        annotations:
          summary: A run of the job {{ $labels.name }} has lasted for two hours. Take a thread dump, and give the job a timeout.

      - alert: AtomixTaskStuck
        expr: max by (namespace, job, queue) (atomix_tasks_running_seconds) > 2 * 3600
        labels: {severity: warning}
        annotations:
          summary: A task of the queue {{ $labels.queue }} has been running for two hours. Take a thread dump, and give the listener a timeout.

      - alert: AtomixTasksFailing
        expr: max by (namespace, job, queue) (atomix_tasks_failing) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Tasks of the queue {{ $labels.queue }} keep failing. The log and the console say why.

      # With a long backoff, it takes hours until a task counts as failing.
      - alert: AtomixTasksNotSucceeding
        expr: |
          max by (namespace, job, queue) (atomix_tasks_retrying) > 0
          and max by (namespace, job, queue) (atomix_tasks{state="delayed"}) > 0
          unless max by (namespace, job, queue) (atomix_tasks_failing) > 0
          unless sum by (namespace, job, queue) (increase(atomix_tasks_attempts_seconds_count{outcome="succeeded"}[5m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Tasks of the queue {{ $labels.queue }} wait for a retry, and none has succeeded for half an hour.

      - alert: AtomixTasksDead
        expr: max by (namespace, job, queue) (atomix_tasks{state="dead"}) > 0
        labels: {severity: warning}
        annotations:
          summary: Tasks of the queue {{ $labels.queue }} have used up their attempts. Retry or delete them.

      - alert: AtomixOrderingKeysBlocked
        expr: max by (namespace, job, queue) (atomix_tasks_blocked_keys) > 0
        labels: {severity: warning}
        annotations:
          summary: A dead task of the queue {{ $labels.queue }} holds up the later tasks of its ordering key. Retry or delete it.

      - alert: AtomixQueueWithoutListener
        expr: |
          max by (namespace, job, queue) (atomix_tasks{state="pending"}) > 0
          and max by (namespace, job, queue) (atomix_tasks_listeners) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Tasks are due in the queue {{ $labels.queue }}, but no instance listens to it.

      - alert: AtomixQueueGrowing
        expr: |
          max by (namespace, job, queue) (atomix_tasks{state="pending"}) > 100
          and max by (namespace, job, queue) (deriv(atomix_tasks{state="pending"}[10m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Tasks arrive in the queue {{ $labels.queue }} faster than its listeners complete them.

      - alert: AtomixQueuePaused
        expr: max by (namespace, job, queue) (atomix_tasks_paused) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Someone may have forgotten to resume the queue {{ $labels.queue }}.

      - alert: AtomixOutboxStuck
        expr: max by (namespace, job) (atomix_outbox_oldest_seconds) > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Committed tasks are not reaching their queue, because the cluster is unavailable or the queue is full.

      - alert: AtomixOutboxBypassed
        expr: sum by (namespace, job) (increase(atomix_outbox_bypassed_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Tasks are sent from memory, and a kill can lose them. The health details say why.

  - name: atomix-cluster
    rules:
      - alert: AtomixClusterPaused
        expr: max by (namespace, job) (atomix_registry_paused) == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The cluster has paused, because it cannot reach its registry, which is usually your database.

      - alert: AtomixRegistryUnreachable
        expr: max by (namespace, job) (atomix_registry_reachable) == 0
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: No instance can use the registry, which is usually your database. The cluster pauses when its lease ends.

      - alert: AtomixNoLeader
        expr: max by (namespace, job, partition) (atomix_raft_leader_known) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster has no Raft leader, so no write succeeds. Check that most instances run and reach each other.

      # The running voters know how many there should be. If none runs, the failed scrapes
      # count instead, for one day. A cluster with a registry replaces its voters by itself.
      - alert: AtomixMemberDown
        expr: |
          (
            count by (namespace, job) (atomix_member_voters > 0 and atomix_member_running == 1)
            < max by (namespace, job) (atomix_member_voters and atomix_member_running == 1)
            or count by (namespace, job) (up == 0 and on (namespace, job, instance) last_over_time(atomix_member_running[1d]))
            unless on (namespace, job) (atomix_member_voters > 0 and atomix_member_running == 1)
          )
          unless on (namespace, job) last_over_time(atomix_registry_voters[1d])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A fixed member is down or cannot be scraped. It counts toward the majority until you start or remove it.

      - alert: AtomixInstanceDisconnected
        expr: atomix_session_connected == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The instance {{ $labels.instance }} cannot use the cluster. Its health details say why.

      - alert: AtomixLocksLost
        expr: increase(atomix_session_changes_total{state="suspended"}[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: The instance {{ $labels.instance }} has lost its locks, because of a long pause, overload or the network.

      # One failed call causes a warning of up to ten minutes, which raises no alert.
      - alert: AtomixLastingProblem
        expr: max_over_time(atomix_problems[3m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The instance {{ $labels.instance }} has had a problem for 15 minutes. Its health details and its log say which.

      # A series appears with its first failures, which increase() does not see.
      - alert: AtomixOperationsFailing
        expr: |
          sum by (namespace, job) (
            increase(atomix_operations_seconds_count{outcome=~"unknown|unavailable"}[5m]) > 0
            or (
              atomix_operations_seconds_count{outcome=~"unknown|unavailable"}
              unless last_over_time(atomix_operations_seconds_count{outcome=~"unknown|unavailable"}[15m] offset 5m)
            )
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: The application gets exceptions from the cluster.

      # Remove this rule if you run without persistence on purpose.
      - alert: AtomixNotPersistent
        expr: max by (namespace, job) (atomix_persistence_active) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The cluster is not persistent, so a stop of all instances would lose its data.

      - alert: AtomixArchiveBehind
        expr: max by (namespace, job) (atomix_persistence_lag_seconds) > 5
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The database is slow or unreachable, and writes wait or fail.

      - alert: AtomixArchiveRefused
        expr: max by (namespace, job) (atomix_persistence_refused) == 1
        labels: {severity: critical}
        annotations:
          summary: The cluster cannot start, because its archive is damaged. The health details say what to do.

      - alert: AtomixClusterStartedAfresh
        expr: changes(max by (namespace, job) (atomix_registry_history > 0)[1h:1m]) > 0
        labels: {severity: warning}
        annotations:
          summary: The cluster has started afresh, which released all locks.

      - alert: AtomixHeapNearlyFull
        expr: atomix_memory_short == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The heap of the instance {{ $labels.instance }} is nearly full, so the cluster may refuse writes.

      - alert: AtomixDiskNearlyFull
        expr: atomix_storage_short == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The disk of the instance {{ $labels.instance }} is nearly full, so the cluster may refuse writes.

      - alert: AtomixSnapshotFailed
        expr: increase(atomix_snapshots_failed_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: A snapshot has failed on the instance {{ $labels.instance }}. Its log keeps growing until one succeeds.

      - alert: AtomixBackupOverdue
        expr: atomix_storage_backup_age_seconds > atomix_storage_backup_interval_seconds
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The scheduled backup of the member {{ $labels.instance }} is half an hour late. Its health details say why.

      - alert: AtomixVoterBehind
        expr: |
          max by (namespace, job, partition) (atomix_raft_log_commit_index offset 5m)
          > min by (namespace, job, partition) (atomix_raft_log_applied_index > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: An instance that holds the data is more than five minutes behind the others.

      - alert: AtomixOverloaded
        expr: sum by (namespace, job) (increase(atomix_gateway_refusals_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More writes arrive than the disks can take.
