# Command: run
# Answer: PASS
# Because: 200/s x 120 s = 24,000 messages pile up, and the oldest waits for 120 s.
question: If all webhook workers are down for 2 minutes, does the backlog stay below 30,000 and is each webhook sent within 3 minutes?
nodes:
  api:
    model: service
    count: 2
    params: { cores: 2, operations: [ compute 2ms, publish hooks ] }
  hooks: { model: queue, params: { consumers: sender } }
  sender:
    model: service
    count: 6
    params: { threads: 16, operations: [ wait exponential(250ms) ] }
clients:
  events: { target: api, arrivals: poisson(200/s) }
faults:
  - { at: 1min, for: 2min, crash: sender }
expect:
  - backlog(hooks) < 30000
  - lag(hooks) < 3min
