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
# Only members and clients reach the port.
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
  # The first start waits for all members: none may wait for another one to be ready.
  podManagementPolicy: Parallel
  # An update goes from the last pod to the first, and on when a pod has been ready for so long.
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
      # preStop, then what the application takes to stop.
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
            # The probes come from the node, not from loopback.
            - name: SERVER_ADDRESS
              value: 0.0.0.0
            # A pod that never finishes its start takes no jobs, tasks or leaderships.
            - name: ATOMIX_WORK_START
              value: ready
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
            # Below the mount point, so that it is the member's own.
            - name: ATOMIX_STORAGE_DIRECTORY
              value: /var/lib/atomix/data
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
            storage: 2Gi
