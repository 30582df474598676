# Command: run --no-advice
# Answer: PASS
# Because: 10 to 60/s x 40ms needs 2.4 cores, 5 pods at 50%; growth of 0.2 core/min is slow against a 1 min reaction.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, lifecycle: { start: 30s }, params: { cores: 1, operations: [ compute 40ms ] } }
  scaler: { model: autoscaler, params: { group: api, min: 2, max: 10, target: 50% } }
clients:
  users: { target: lb, arrivals: "ramp(10/s, 60/s, over=10min)" }
expect: [ p99(users) < 900ms in every 1min ]
