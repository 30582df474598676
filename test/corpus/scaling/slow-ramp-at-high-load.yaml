# Command: run
# Answer: PASS
# Because: The load grows by 400/s during the 120 s that a new node needs, so the nodes are at most 65 % busy.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, lifecycle: { start: 90s }, params: { cores: 4, operations: [ compute 4ms ] } }
  hpa: { model: autoscaler, params: { group: api, min: 4, max: 20, target: 50% } }
clients: { users: { target: lb, arrivals: "ramp(2000/s, 4000/s, over=10min)" } }
expect: [ p99(users) < 100ms in every 10s ]
