# Command: run --no-advice
# Answer: FAIL
# Because: at 5min 90/s meets 50/s of capacity, and new pods need 90 s.
duration: 1min
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 90s }, params: { cores: 1, operations: [ compute 40ms ] } }
  scaler: { model: autoscaler, params: { group: api, min: 2, max: 10, target: 50% } }
clients:
  users: { target: lb, arrivals: "spike(10/s, 90/s, at=5min, for=2min)", timeout: 2s }
expect: [ availability(users) > 99% in every 1min ]
