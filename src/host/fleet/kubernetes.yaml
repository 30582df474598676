# Workers for `foretell … --on redis://…`, scaled by the length of the queue. Needs KEDA, a secret with the password of Redis,
# and an image with foretell, bullmq and ioredis in node_modules of its working directory.
# Replace BUILD with the digest in the queue name that a worker prints at startup.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: foretell-worker
spec:
  selector: { matchLabels: { app: foretell-worker } }
  template:
    metadata: { labels: { app: foretell-worker } }
    spec:
      # Time to complete the runs in progress.
      terminationGracePeriodSeconds: 120
      securityContext: { runAsNonRoot: true, runAsUser: 1000 }
      containers:
        - name: worker
          image: registry.example.com/foretell:0.6.0-dev
          # npx would not pass SIGTERM on to the worker.
          command: [node_modules/.bin/foretell, worker, --on, 'redis://foretell-queue:6379', --jobs, '4']
          env: [{ name: FORETELL_REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: foretell-queue, key: password } } }]
          resources: { requests: { cpu: '4', memory: 2Gi }, limits: { memory: 4Gi } }
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: foretell-worker
spec:
  scaleTargetRef: { name: foretell-worker }
  minReplicaCount: 1
  maxReplicaCount: 100
  triggers:
    # A command keeps 2 jobs waiting per thread, or 8 per worker. A listLength below 8 therefore scales the workers up.
    # For Redis Cluster, write `redis-cluster` as the type, and `addresses` in place of `address`.
    - type: redis
      metadata:
        address: foretell-queue:6379
        passwordFromEnv: FORETELL_REDIS_PASSWORD
        listName: 'bull:{foretell-BUILD}:wait'
        listLength: '4'
