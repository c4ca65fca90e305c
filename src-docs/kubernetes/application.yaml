# An application with Spring Boot, camel-redlock-starter and the actuator.
# Spring Boot turns its probes on when it runs on Kubernetes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 2
  strategy:
    rollingUpdate:
      maxSurge: 1
      # A rolling update starts a successor before it stops the leader.
      maxUnavailable: 0
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      # More than the 45 s that Camel gives to exchanges in flight. Killing a leader costs up to one ttl.
      terminationGracePeriodSeconds: 60
      containers:
        - name: orders
          image: orders:1
          env:
            - name: CAMEL_CLUSTER_REDLOCK_NODES
              value: redis-0.redis:6379,redis-1.redis:6379,redis-2.redis:6379
            - name: CAMEL_CLUSTER_REDLOCK_KEY_PREFIX
              value: "redlock-orders:"
          ports:
            - containerPort: 8080
          # Without it, the liveness probe kills a pod that needs more than 30 s to start.
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8080
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: 8080
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: 8080
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  minAvailable: 1
  selector:
    matchLabels:
      app: orders
