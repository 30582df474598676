# Command: run
# Answer: FAIL
# Because: 2 cores / 20ms = 100/s against 130/s for at least 30s: 900 requests pile up (9s), far over 1% of 23400.
question: Are the first three minutes of the sale fast if we open with two nodes?
duration: 3min
continue: false
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 30s }, params: { cores: 1, operations: [ compute 20ms ] } }
  scaler: { model: autoscaler, params: { group: api, min: 2, max: 10, target: 50% } }
clients:
  users: { target: lb, arrivals: poisson(130/s) }
expect:
  - p99(users) < 1s
