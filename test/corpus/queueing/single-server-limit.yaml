# Command: limit
# Answer: 72..84
# Because: M/M/1: 1/(100 - rate) < 50 ms at 80/s
duration: 2min
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: api, arrivals: poisson(30/s) }
expect:
  - mean(users) < 50ms
