# Command: run
# Answer: PASS
# Because: 600 jobs x 2 s / 10 threads = 120 s < 3 min
duration: 30min
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker, visibilityTimeout: 30s, onFailure: ignore, onDisconnect: wait } }
  worker: { model: service, count: 2, params: { threads: 5, operations: [ wait 2s ] } }
clients:
  billing: { target: jobs, arrivals: "every(10min, batch=600)" }
expect:
  - lag(jobs) < 3min
