# An application whose pods are an Atomix cluster, without volumes. See docs/production/database.md.

apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
rules:
  # "atomix-" and the name of the cluster. The other two Leases have the fingerprints of
  # the keys for automatic TLS. A client needs get on all three, and patch on the last.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [atomix-shop, atomix-shop.member-keys, atomix-shop.client-keys]
    verbs: [get, patch]
  # Kubernetes cannot limit this request to a name.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shop
subjects:
  - kind: ServiceAccount
    name: shop
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
spec:
  # Evictions take one pod at a time, so that each can hand its data over. This does not
  # protect the only pod: without persistence, give an autoscaler minReplicas of 2 or more.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: shop
---
# In addition to automatic TLS: only members and clients reach the port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: shop
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: shop
        - podSelector:
            matchLabels:
              atomix-client: "true"
      ports:
        - port: raft
          protocol: TCP
    # Each other port of the application has to be listed here.
    - ports:
        - port: http
          protocol: TCP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels:
    app.kubernetes.io/name: shop
spec:
  replicas: 3
  # A new pod takes part before an old one goes. Recreate and scaling to zero lose the
  # state, unless it is persistent (atomix.persistence), which needs a database.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
      annotations:
        # The cluster autoscaler removes no node whose pods have an emptyDir, unless told so.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        # Keeps the port of the cluster out of the sidecars of Istio and Linkerd, which
        # neither route nor admit its traffic as it needs. No effect without a mesh.
        traffic.sidecar.istio.io/excludeInboundPorts: "5679"
        traffic.sidecar.istio.io/excludeOutboundPorts: "5679"
        config.linkerd.io/skip-inbound-ports: "5679"
        config.linkerd.io/skip-outbound-ports: "5679"
        # A pod that stops needs the registry until it has given its vote back, so a
        # sidecar must outlive it. Native sidecars do; others need a longer drain time.
        sidecar.istio.io/nativeSidecar: "true"
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
    spec:
      serviceAccountName: shop
      automountServiceAccountToken: true
      # preStop (5 s), a shutdown phase of Spring (30 s), atomix.registry.leave-timeout
      # (50 s), and time to close the member and to write a backup.
      terminationGracePeriodSeconds: 120
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      # Voters on one machine would be lost together. A required anti-affinity
      # would leave no room for the additional pod of an update.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: shop
      containers:
        - name: shop
          # Built with deploy/image/Dockerfile.
          image: atomix-server:0.1.0
          command:
            - java
            - -XX:MaxRAMPercentage=50
            - -Djdk.nio.maxCachedBufferSize=131072
            - -XX:+ExitOnOutOfMemoryError
            - -jar
            - /opt/atomix/atomix-spring-sample.jar
          env:
            - name: SPRING_PROFILES_ACTIVE
              value: server
            # The probes come from the node, not from loopback.
            - name: SERVER_ADDRESS
              value: 0.0.0.0
            - name: ATOMIX_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ATOMIX_CLUSTER_NAME
              value: shop
            - name: ATOMIX_CLUSTER_REGISTRY
              value: kubernetes
            # There is no database, so the data is lost when the last pod stops.
            - name: ATOMIX_PERSISTENCE_ENABLED
              value: "false"
            - name: ATOMIX_REGISTRY_HOST
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # Fixed, for the network policy.
            - name: ATOMIX_REGISTRY_PORT
              value: "5679"
            # For the state that a pod has to give up. Mount a volume there that outlives
            # the pod, or a backup that it writes while it exits is deleted with it.
            - name: ATOMIX_STORAGE_BACKUPDIRECTORY
              value: /tmp/backups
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
          # Knows nothing of the cluster: a restart does not bring back a majority.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # The member takes part and knows a leader. Once it has joined, it stays ready
          # while the registry is away.
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop:
              # Those who send requests to the pod hear that it goes before it does.
              sleep:
                seconds: 5
          # No limit of the processor: being throttled looks like a pause of the process.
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
            # Has the log and the snapshots. It outlives a restart of the container, so
            # that the only pod continues with its data.
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
