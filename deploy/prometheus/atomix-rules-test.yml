# Run with: promtool test rules atomix-rules-test.yml
rule_files: [atomix-rules.yml]
evaluation_interval: 1m
tests:
  - name: Failed work alerts across a deployment, until it recovers
    interval: 1m
    input_series:
      - {series: 'atomix_jobs_failing{name="report",instance="old"}', values: 1x4 stale}
      - {series: 'atomix_jobs_failing{name="report",instance="new"}', values: _x5 1x40 0x5}
      - {series: 'atomix_tasks_failing{queue="mails",instance="old"}', values: 20x4 stale}
      - {series: 'atomix_tasks_failing{queue="mails",instance="new"}', values: _x4 NaN 20x40 0x5}
      - {series: 'atomix_tasks_retrying{queue="mails",instance="new"}', values: _x4 NaN 20x40 0x5}
      - {series: 'atomix_tasks{queue="mails",state="delayed",instance="new"}', values: _x4 NaN 20x45}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="AtomixJobFailing"}', value: 1}
          - {labels: '{alertname="AtomixTasksFailing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="AtomixJobFailing"}', value: 1}
          - {labels: '{alertname="AtomixTasksFailing"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 46m
        exp_samples: []

  - name: A restart, reminders and passing failures raise no alert
    interval: 1m
    input_series:
      - {series: 'atomix_tasks{queue="mails",state="delayed"}', values: 0+100x60}
      - {series: 'atomix_tasks{queue="mails",state="pending"}', values: 1+1x60}
      - {series: 'atomix_tasks_listeners{queue="mails"}', values: 1x9 0 0 1x48}
      - {series: 'atomix_tasks_retrying{queue="mails"}', values: 2x60}
      - {series: 'atomix_tasks_failing{queue="mails"}', values: 0x9 1 0x49}
      - {series: 'atomix_tasks_attempts_seconds_count{queue="mails",outcome="succeeded"}', values: 0+9x9 0+9x50}
      - {series: 'atomix_jobs_runs_seconds_count{name="repeated",outcome="abandoned"}', values: 0x9 1x50}
      - {series: 'atomix_problems', values: 0x9 1x10 0x39}
      - {series: 'atomix_registry_history', values: 1x9 0 1x49}
      - {series: 'atomix_session_connected', values: 1x9 0 1x49}
      - {series: 'atomix_persistence_active', values: 1x9 0 1x49}
      - {series: 'atomix_raft_leader_known', values: 1x9 0 1x49}
      - {series: 'atomix_raft_log_commit_index{instance="a"}', values: 90000+50000x60}
      - {series: 'atomix_raft_log_applied_index{instance="b"}', values: 40000+50000x60}
      - {series: 'atomix_raft_log_applied_index{instance="spare"}', values: -1x60}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h
        exp_samples: []

  - name: Work that hangs alerts, but work of an hour does not
    interval: 1m
    input_series:
      - {series: 'atomix_jobs_running_seconds{name="hung"}', values: 0+60x180}
      - {series: 'atomix_jobs_running_seconds{name="long"}', values: 0+60x60 0+60x60 0+60x60}
      - {series: 'atomix_tasks_running_seconds{queue="hung"}', values: 0+60x180}
      - {series: 'atomix_tasks_running_seconds{queue="long"}', values: 0+60x60 0+60x60 0+60x60}
    promql_expr_test:
      - expr: count by (alertname, name, queue) (last_over_time(ALERTS{alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples:
          - {labels: '{alertname="AtomixJobStuck",name="hung"}', value: 1}
          - {labels: '{alertname="AtomixTaskStuck",queue="hung"}', value: 1}

  - name: The first failed operations alert, but not again after a failed scrape
    interval: 1m
    input_series:
      - {series: 'atomix_operations_seconds_count{outcome="unknown"}', values: _x10 5x19 stale 5x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="AtomixOperationsFailing"}', value: 1}
      - expr: last_over_time(ALERTS[40m])
        eval_time: 1h
        exp_samples: []

  - name: A fixed member that is down alerts for as long as it counts toward the majority
    interval: 1m
    input_series:
      # Prometheus no longer knows the third member. A listener and a client do not replace it.
      - {series: 'atomix_member_running{job="three",instance="a"}', values: 1x60}
      - {series: 'atomix_member_voters{job="three",instance="a"}', values: 3x30 2x29}
      - {series: 'atomix_member_running{job="three",instance="b"}', values: 1x60}
      - {series: 'atomix_member_voters{job="three",instance="b"}', values: 3x30 2x29}
      - {series: 'atomix_member_running{job="three",instance="listener"}', values: 1x60}
      - {series: 'atomix_member_voters{job="three",instance="listener"}', values: NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN}
      - {series: 'up{job="three",instance="client"}', values: 1x60}
      # The same job in another namespace has a failed member, and one with two partitions.
      - {series: 'atomix_member_running{namespace="test",job="three",instance="a"}', values: 1x60}
      - {series: 'atomix_member_voters{namespace="test",job="three",instance="a"}', values: 2x60}
      - {series: 'atomix_raft_leader_known{namespace="test",job="three",instance="a",partition="0"}', values: 1x60}
      - {series: 'atomix_raft_leader_known{namespace="test",job="three",instance="a",partition="1"}', values: 1x60}
      - {series: 'atomix_member_running{namespace="test",job="three",instance="b"}', values: 0x30 1x29}
      - {series: 'atomix_member_voters{namespace="test",job="three",instance="b"}', values: 2x60}
      # No member is left to report the others.
      - {series: 'atomix_member_running{job="all",instance="a"}', values: 1 stale _x29 1x29}
      - {series: 'atomix_member_voters{job="all",instance="a"}', values: 1 stale _x29 1x29}
      - {series: 'up{job="all",instance="a"}', values: 1 0x29 1x29}
    promql_expr_test:
      - expr: count by (alertname, namespace, job) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: &down
          - {labels: '{alertname="AtomixMemberDown",job="three"}', value: 1}
          - {labels: '{alertname="AtomixMemberDown",namespace="test",job="three"}', value: 1}
          - {labels: '{alertname="AtomixMemberDown",job="all"}', value: 1}
      - expr: count by (alertname, namespace, job) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: *down
      - expr: ALERTS
        eval_time: 31m
        exp_samples: []

  - name: Planned changes, listeners, clients and registries raise no alert for a member
    interval: 1m
    input_series:
      # One member restarts. A removed one still runs with its old list, and is then stopped.
      - {series: 'atomix_member_running{job="fixed",instance="a"}', values: 1x60}
      - {series: 'atomix_member_voters{job="fixed",instance="a"}', values: 2x60}
      - {series: 'atomix_member_running{job="fixed",instance="b"}', values: 1x9 stale _x2 0 1x46}
      - {series: 'atomix_member_voters{job="fixed",instance="b"}', values: 2x9 stale _x2 2x47}
      - {series: 'atomix_member_running{job="fixed",instance="removed"}', values: 0x29 stale}
      - {series: 'atomix_member_voters{job="fixed",instance="removed"}', values: 3x29 stale}
      - {series: 'up{job="fixed",instance="removed"}', values: 1x29 0x30}
      - {series: 'atomix_member_running{job="fixed",instance="listener"}', values: 1 stale}
      - {series: 'up{job="fixed",instance="listener"}', values: 1 0x59}
      - {series: 'atomix_session_connected{job="clients",instance="a"}', values: 1 stale}
      - {series: 'up{job="clients",instance="a"}', values: 1 0x59}
      # A cluster with a registry loses a voter, and later all instances.
      - {series: 'atomix_member_running{job="registry",instance="a"}', values: 1x29 stale}
      - {series: 'atomix_member_voters{job="registry",instance="a"}', values: 3x29 stale}
      - {series: 'atomix_registry_voters{job="registry",instance="a"}', values: 3x29 stale}
      - {series: 'up{job="registry",instance="a"}', values: 1x29 0x30}
    promql_expr_test:
      - expr: last_over_time(ALERTS{alertstate="firing"}[1h])
        eval_time: 1h
        exp_samples: []

  - name: Each partition has its own leader and its own log
    interval: 1m
    input_series:
      - {series: 'atomix_raft_leader_known{partition="0"}', values: 1x30}
      - {series: 'atomix_raft_leader_known{partition="1"}', values: 0x30}
      - {series: 'atomix_raft_log_commit_index{job="uneven",partition="0"}', values: 1000+100x30}
      - {series: 'atomix_raft_log_applied_index{job="uneven",partition="0"}', values: 1000+100x30}
      - {series: 'atomix_raft_log_commit_index{job="uneven",partition="1"}', values: 1+1x30}
      - {series: 'atomix_raft_log_applied_index{job="uneven",partition="1"}', values: 1+1x30}
      - {series: 'atomix_raft_log_commit_index{job="stuck",partition="1"}', values: 1+1x30}
      - {series: 'atomix_raft_log_applied_index{job="stuck",partition="1"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname, job, partition) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="AtomixNoLeader",partition="1"}', value: 1}
          - {labels: '{alertname="AtomixVoterBehind",job="stuck",partition="1"}', value: 1}

  - name: A backup alerts if it is long overdue by the interval of its own member
    interval: 1m
    input_series:
      - {series: 'atomix_storage_backup_age_seconds{instance="failing"}', values: 3600+60x60}
      - {series: 'atomix_storage_backup_interval_seconds{instance="failing"}', values: 3600x60}
      - {series: 'atomix_storage_backup_age_seconds{instance="on-time"}', values: 84600+60x31 60+60x28}
      - {series: 'atomix_storage_backup_interval_seconds{instance="on-time"}', values: 86400x60}
      # This member was down for days, and must first catch up.
      - {series: 'atomix_storage_backup_age_seconds{instance="back"}', values: 300000+60x15 0+60x44}
      - {series: 'atomix_storage_backup_interval_seconds{instance="back"}', values: 86400x60}
    promql_expr_test:
      - expr: count by (alertname, instance) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="AtomixBackupOverdue",instance="failing"}', value: 1}

  - name: Each other rule fires, even beside a healthy cluster
    interval: 1m
    input_series:
      - {series: 'atomix_jobs_runs_seconds_count{name="report",outcome="failed"}', values: 0+1x60}
      - {series: 'atomix_jobs_overdue_seconds{name="report"}', values: 0+60x60}
      - {series: 'atomix_tasks_retrying{queue="mails"}', values: 1x60}
      - {series: 'atomix_tasks{queue="mails",state="delayed"}', values: 1x60}
      - {series: 'atomix_tasks{queue="mails",state="dead"}', values: 1x60}
      - {series: 'atomix_tasks{queue="mails",state="pending"}', values: 0+10x60}
      - {series: 'atomix_tasks_blocked_keys{queue="mails"}', values: 1x60}
      - {series: 'atomix_tasks_listeners{queue="mails"}', values: 0x60}
      - {series: 'atomix_tasks_paused{queue="mails"}', values: 1x60}
      - {series: 'atomix_outbox_bypassed_total', values: 0+1x60}
      - {series: 'atomix_outbox_oldest_seconds', values: 0+60x60}
      - {series: 'atomix_registry_paused', values: 1x60}
      - {series: 'atomix_registry_reachable', values: 0x60}
      - {series: 'atomix_registry_history', values: 1x30 2x29}
      - {series: 'atomix_raft_leader_known', values: 0x60}
      - {series: 'atomix_raft_leader_known{job="healthy"}', values: 1x60}
      - {series: 'atomix_session_connected', values: 0x60}
      - {series: 'atomix_session_changes_total{state="suspended"}', values: 0+1x60}
      - {series: 'atomix_operations_seconds_count{outcome="unknown"}', values: 0+1x60}
      - {series: 'atomix_persistence_active', values: 0x60}
      - {series: 'atomix_persistence_active{namespace="healthy"}', values: 1x60}
      - {series: 'atomix_persistence_lag_seconds', values: 0+60x60}
      - {series: 'atomix_persistence_refused', values: 1x60}
      - {series: 'atomix_problems', values: 1x50 0 1x8}
      - {series: 'atomix_memory_short', values: 1x60}
      - {series: 'atomix_storage_short', values: 1x60}
      - {series: 'atomix_snapshots_failed_total', values: 0+1x60}
      - {series: 'atomix_raft_log_commit_index', values: 1+100x60}
      - {series: 'atomix_raft_log_applied_index', values: 1+50x60}
      - {series: 'atomix_gateway_refusals_total', values: 0+1x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="AtomixJobRunFailed"}', value: 1}
          - {labels: '{alertname="AtomixJobOverdue"}', value: 1}
          - {labels: '{alertname="AtomixTasksNotSucceeding"}', value: 1}
          - {labels: '{alertname="AtomixTasksDead"}', value: 1}
          - {labels: '{alertname="AtomixOrderingKeysBlocked"}', value: 1}
          - {labels: '{alertname="AtomixQueueWithoutListener"}', value: 1}
          - {labels: '{alertname="AtomixQueueGrowing"}', value: 1}
          - {labels: '{alertname="AtomixQueuePaused"}', value: 1}
          - {labels: '{alertname="AtomixOutboxStuck"}', value: 1}
          - {labels: '{alertname="AtomixOutboxBypassed"}', value: 1}
          - {labels: '{alertname="AtomixClusterPaused"}', value: 1}
          - {labels: '{alertname="AtomixRegistryUnreachable"}', value: 1}
          - {labels: '{alertname="AtomixNoLeader"}', value: 1}
          - {labels: '{alertname="AtomixInstanceDisconnected"}', value: 1}
          - {labels: '{alertname="AtomixLastingProblem"}', value: 1}
          - {labels: '{alertname="AtomixLocksLost"}', value: 1}
          - {labels: '{alertname="AtomixOperationsFailing"}', value: 1}
          - {labels: '{alertname="AtomixNotPersistent"}', value: 1}
          - {labels: '{alertname="AtomixArchiveBehind"}', value: 1}
          - {labels: '{alertname="AtomixArchiveRefused"}', value: 1}
          - {labels: '{alertname="AtomixClusterStartedAfresh"}', value: 1}
          - {labels: '{alertname="AtomixHeapNearlyFull"}', value: 1}
          - {labels: '{alertname="AtomixDiskNearlyFull"}', value: 1}
          - {labels: '{alertname="AtomixSnapshotFailed"}', value: 1}
          - {labels: '{alertname="AtomixVoterBehind"}', value: 1}
          - {labels: '{alertname="AtomixOverloaded"}', value: 1}
