# Three members of an Atomix cluster. See docs/setups/fixed-members.md.
#
# Create their secret first. Clients need it too:
#   kubectl create secret generic atomix --from-literal=secret="$(openssl rand -base64 32)"

# Gives each member a name: atomix-0.atomix and so on.
apiVersion: v1
kind: Service
metadata:
  name: atomix
  labels:
    app.kubernetes.io/name: atomix
spec:
  clusterIP: None
  # Members have to find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: atomix
  ports:
    - name: raft
      port: 5679
      targetPort: raft
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: atomix
  labels:
    app.kubernetes.io/name: atomix
spec:
  # Two of three are a majority.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: atomix
---
# Only members and clients reach the Raft port. To let Prometheus reach the web port, run:
#   kubectl label namespace NAMESPACE_OF_PROMETHEUS atomix-monitoring=true
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: atomix
  labels:
    app.kubernetes.io/name: atomix
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: atomix
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: atomix
        - podSelector:
            matchLabels:
              atomix-client: "true"
      ports:
        - port: raft
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              atomix-monitoring: "true"
      ports:
        - port: http
          protocol: TCP
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: atomix
  labels:
    app.kubernetes.io/name: atomix
spec:
  serviceName: atomix
  replicas: 3
  # The first start needs all members, so no pod may wait until another one is ready.
  podManagementPolicy: Parallel
  # An update goes from the last pod to the first, and waits minReadySeconds after each.
  # It ignores the disruption budget and waits only for pods with a higher number, so it can
  # stop a second member while one is down. Begin it only when all are ready:
  #   kubectl rollout status statefulset/atomix && kubectl apply -f atomix.yaml
  # With the feature gate MaxUnavailableStatefulSet, the controller counts all pods.
  # With the type OnDelete, you delete each pod yourself.
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: atomix
  template:
    metadata:
      labels:
        app.kubernetes.io/name: atomix
      annotations:
        # The cluster autoscaler removes no node whose pods have an emptyDir, unless told so.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        # Keeps the port of the cluster out of the sidecars of Istio and Linkerd, which
        # neither route nor admit its traffic as it needs. No effect without a mesh.
        traffic.sidecar.istio.io/excludeInboundPorts: "5679"
        traffic.sidecar.istio.io/excludeOutboundPorts: "5679"
        config.linkerd.io/skip-inbound-ports: "5679"
        config.linkerd.io/skip-outbound-ports: "5679"
    spec:
      # Covers the preStop hook and the shutdown of the application.
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Always would open the directory of the member to the group at each start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          # Two members on one machine would be lost together.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: atomix
      containers:
        - name: atomix
          # Built with deploy/image/Dockerfile.
          image: atomix-server:0.1.0
          command:
            - java
            - -XX:MaxRAMPercentage=50
            - -Djdk.nio.maxCachedBufferSize=131072
            - -XX:+ExitOnOutOfMemoryError
            - -Dsun.net.inetaddr.ttl=5
            - -Dnetworkaddress.cache.ttl=5
            - -jar
            - /opt/atomix/atomix-spring-sample.jar
          env:
            - name: SPRING_PROFILES_ACTIVE
              value: server
            # The probes and Prometheus cannot reach loopback.
            - name: SERVER_ADDRESS
              value: 0.0.0.0
            - name: ATOMIX_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ATOMIX_CLUSTER_MEMBERS
              value: atomix-0=atomix-0.atomix:5679,atomix-1=atomix-1.atomix:5679,atomix-2=atomix-2.atomix:5679
            - name: ATOMIX_NODE_BINDHOST
              value: 0.0.0.0
            - name: ATOMIX_SECURITY_SECRET
              valueFrom:
                secretKeyRef:
                  name: atomix
                  key: secret
            # This key only exists while you change the secret. See docs/production/tls.md.
            - name: ATOMIX_SECURITY_PREVIOUSSECRET
              valueFrom:
                secretKeyRef:
                  name: atomix
                  key: previous-secret
                  optional: true
            # A directory below the mount point belongs to the member's user alone.
            - name: ATOMIX_STORAGE_DIRECTORY
              value: /var/lib/atomix/data
            # A recovery renames the data directory, so the backups are next to it.
            # See docs/production/backups.md.
            - name: ATOMIX_STORAGE_BACKUPDIRECTORY
              value: /var/lib/atomix/backups
            - name: ATOMIX_STORAGE_BACKUPINTERVAL
              value: 24h
            # With a full heap, the volume has room for three backups. Seven need 4Gi.
            - name: ATOMIX_STORAGE_BACKUPRETENTION
              value: "3"
          ports:
            - name: raft
              containerPort: 5679
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          # This probe ignores the cluster, because a restart does not bring back a majority.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # The member takes part and knows a leader.
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop:
              # Gives Kubernetes time to stop sending requests to the pod.
              sleep:
                seconds: 5
          # There is no CPU limit, because throttling looks like a pause of the process.
          resources:
            requests:
              cpu: 500m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/atomix
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            # Kubernetes refuses to change this in an existing StatefulSet. Enlarge its claims instead.
            storage: 2Gi
