# Workers for `foretell … --on redis://…`, scaled by the length of the queue. Needs KEDA, an image with foretell, bullmq and ioredis,
# and a secret with the password of Redis. Replace BUILD with the digest in the queue name that a worker prints at startup.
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
          image: registry.example.com/foretell:0.5.0
          command: [npx, foretell, worker, --on, 'redis://:$(PASSWORD)@foretell-queue:6379', --jobs, '4']
          env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: foretell-queue, key: password } } }]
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
    - type: redis
      metadata: { address: foretell-queue:6379, passwordFromEnv: PASSWORD, listName: 'bull:foretell-BUILD:wait', listLength: '4' }
