# A hunt over ten million seeds in 100 parts, without a queue. Afterwards: foretell merge results/*/raft-hunt/latest
# Needs an image with foretell in node_modules of its working directory.
apiVersion: batch/v1
kind: Job
metadata:
  name: foretell-hunt
spec:
  completionMode: Indexed
  completions: 100
  parallelism: 20
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: hunt
          image: registry.example.com/foretell:0.6.0-dev
          command:
            - sh
            - -c
            - |
              # The shell passes SIGTERM on, and waits for the hunt to save its results. npx would do neither.
              trap 'kill $!; wait; exit 143' TERM
              node_modules/.bin/foretell hunt scenarios/consensus/raft-hunt.yaml --runs 10000000 --all \
                --shard $((JOB_COMPLETION_INDEX + 1))/100 --out /results/$JOB_COMPLETION_INDEX &
              # Exit code 1 means that the hunt found a failure. The job itself has succeeded.
              wait $! || [ $? -eq 1 ]
          resources: { requests: { cpu: '4', memory: 2Gi } }
          volumeMounts: [{ name: results, mountPath: /results }]
      volumes: [{ name: results, persistentVolumeClaim: { claimName: foretell-results } }]
