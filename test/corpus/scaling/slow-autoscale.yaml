# Command: run
# Answer: FAIL
# Because: capacity 50/s, spike 100/s, new nodes need 60 s: waits of many seconds
duration: 3min
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 60s }, params: { cores: 1, operations: [ compute 40ms ] } }
  hpa: { model: autoscaler, params: { group: api, min: 2, max: 10, target: 60% } }
clients:
  fans: { target: lb, arrivals: "spike(20/s, 100/s, at=30s, for=90s)" }
expect:
  - p95(fans) < 1s
