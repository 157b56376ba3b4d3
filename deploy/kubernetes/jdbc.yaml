# An application whose pods meet in its database. See docs/production/deploy.md.

apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  strategy:
    rollingUpdate:
      maxUnavailable: 0              # a new pod joins before an old one stops
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      enableServiceLinks: false
      containers:
        - name: shop
          image: example.com/shop:1.0  # your image
          env:
            - name: JAVA_TOOL_OPTIONS  # for a buildpack image, add "-XX:MaxDirectMemorySize=64m"
              value: -XX:MaxRAMPercentage=50 -Djdk.nio.maxCachedBufferSize=131072 -XX:+ExitOnOutOfMemoryError
            - name: ATOMIX_CLUSTER_NAME  # your cluster name; overrides application.yml
              value: shop
            - name: ATOMIX_CLUSTER_REGISTRY
              value: jdbc
            - name: ATOMIX_REGISTRY_HOST
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: ATOMIX_REGISTRY_PORT
              value: "5679"
          ports:
            - name: raft
              containerPort: 5679
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet: { path: /actuator/health/liveness, port: http }
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: { path: /actuator/health/liveness, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /actuator/health/readiness, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          resources:
            requests: { cpu: 500m, memory: 1Gi }
            limits: { memory: 1Gi }    # no CPU limit
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
