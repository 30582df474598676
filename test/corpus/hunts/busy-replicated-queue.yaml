# Command: hunt --runs 30 --no-shrink --no-advice
# Answer: PASS
# Because: a confirmation waits for a majority, and a job that is not acknowledged is delivered again without limit.
duration: 60s
nodes:
  jobs: { model: queue, count: 3, params: { consumers: worker, replication: raft, ack: manual, visibilityTimeout: 5s } }
  worker: { model: service, count: 4, params: { threads: 10, operations: [ wait exponential(20ms) ] } }
clients:
  app: { target: jobs, arrivals: poisson(500/s) }
faults:
  - { at: 20s, for: 10s, crash: leader(jobs) }
  - { at: 40s, for: 5s, crash: worker/2 }
expect:
  - at-least-once(jobs)
