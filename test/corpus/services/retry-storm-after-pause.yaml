# Command: run
# Answer: FAIL
# Because: Capacity is 4 / 10 ms = 400/s. A 20 s slowdown queues far more than the 1 s timeout, so every request is tried 3 times: 750/s > 400/s, and nearly all requests fail for good.
question: Does the API recover after a 20 s slowdown when clients retry?
nodes:
  api: { model: service, params: { cores: 4, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: api, arrivals: poisson(250/s), timeout: 1s, attempts: 3, backoff: constant(100ms) }
faults:
  - { at: 1min, for: 20s, slow: api, by: 5 }
expect:
  - error-rate(users) < 30% outside faults
