# Three Redis masters that are independent of each other: redis-0.redis, redis-1.redis and redis-2.redis.
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  # Gives each pod its own address. A shared one would reach a different server on each connection.
  clusterIP: None
  # Members find a pod by name during its readiness delay.
  publishNotReadyAddresses: true
  selector:
    app: redis
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
spec:
  serviceName: redis
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      # Never two on one machine, so that its failure does not take the majority.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: redis
      containers:
        - name: redis
          image: redis:7.2
          args: ["--save", "", "--appendonly", "yes", "--dir", "/data", "--maxmemory-policy", "noeviction"]
          volumeMounts:
            - name: data
              mountPath: /data
          ports:
            - containerPort: 6379
          readinessProbe:
            # The next pod restarts only when members have found this one and locks no longer depend on what it lost.
            # minReadySeconds would not do: drains ignore it, and so do most Kubernetes releases with Parallel.
            initialDelaySeconds: 90
            exec:
              command: ["redis-cli", "ping"]
  # Keeps the marks of finished ticks, messages and files when a pod restarts.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 1Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: redis
spec:
  # Drains never take the majority.
  maxUnavailable: 1
  selector:
    matchLabels:
      app: redis
