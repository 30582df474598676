# Command: limit
# Answer: 36..43
# Because: M/M/1: 1 / (50 - rate) < 0.1 s gives 40/s
duration: 4min
nodes:
  geo: { model: service, params: { cores: 1, operations: [ compute exponential(20ms) ] } }
clients:
  users: { target: geo, arrivals: poisson(20/s) }
expect:
  - mean(users) < 100ms
