# Command: limit --surviving crash(api/1)
# Answer: 7600..8000
# Because: Four nodes x 4 cores / 2 ms = 8,000/s.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 5, params: { cores: 4, operations: [ compute 2ms ] } }
clients: { users: { target: lb, arrivals: poisson(5000/s) } }
expect: [ p99(users) < 100ms ]
