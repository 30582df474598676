# Command: run
# Answer: FAIL
# Because: capacity 50/s against 120/s for at least the 60 s of start-up
duration: 150s
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 60s }, params: { cores: 1, operations: [ compute 40ms ] } }
  hpa: { model: autoscaler, params: { group: api, min: 2, max: 12, target: 60% } }
clients:
  users: { target: lb, arrivals: "spike(20/s, 120/s, at=60s, for=90s)" }
expect:
  - p95(users) < 1s
