# The application of src-docs/guides/production-on-sentinel.md. Create the Secret "redis" first.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  # A new member is ready before an old one stops.
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      # More than the 45 s that Camel gives to exchanges in flight.
      terminationGracePeriodSeconds: 60
      containers:
        - name: shop
          image: shop:1
          env:
            # The member ends when it runs out of memory.
            - name: JAVA_TOOL_OPTIONS
              value: -XX:+ExitOnOutOfMemoryError
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: redis
                  key: password
            - name: SENTINEL_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: redis
                  key: sentinel-password
          volumeMounts:
            - name: inbox
              mountPath: /mnt/inbox
          ports:
            - name: http
              containerPort: 8080
            - name: management
              containerPort: 8081
          # Without it, the liveness probe kills a pod that needs more than 30 s to start.
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8081
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8081
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: 8081
      volumes:
        - name: inbox
          persistentVolumeClaim:
            claimName: shop-inbox
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shop-inbox
spec:
  # All members share the folder. Add a storageClassName if your default class cannot do that.
  accessModes:
    - ReadWriteMany
  resources:
    requests:
      storage: 1Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
