# Command: run
# Answer: FAIL
# Because: 2 cores serve 100/s; spike is 180/s and pods take 60 s to start. Remedy: min 4.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 60s }, params: { cores: 1, operations: [compute 20ms] } }
  hpa: { model: autoscaler, params: { group: api, min: 2, max: 10, target: 60% } }
clients:
  drivers: { target: lb, arrivals: "spike(40/s, 180/s, at=1min, for=2min)" }
expect: [ p99(drivers) < 500ms in every 30s ]
