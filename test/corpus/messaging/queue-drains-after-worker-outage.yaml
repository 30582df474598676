# Command: run --no-advice
# Answer: PASS
# Because: 10/s, 4 threads of 200 ms serve 20/s: 50 %. All workers are down 20-40 s: backlog 200, drained at 10/s by 60 s (100 % busy).
#   Lag 20 s, or about 30 s for messages in flight that are redelivered. Users see no errors; api cores 2 %.
duration: 100s
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute 2ms, publish jobs ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 2, operations: [ wait 200ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
faults:
  - { at: 20s, for: 20s, crash: worker }
expect:
  - backlog(jobs) < 250
  - lag(jobs) < 45s
  - availability(users) > 99%
