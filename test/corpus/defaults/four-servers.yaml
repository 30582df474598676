# Command: size --vary nodes.api.count
# Answer: 3
# Because: 40/s x 100 ms = 4 threads. Two nodes have exactly 4, and three have 6.
duration: 5min
nodes:
  api: { model: service, count: 4, params: { threads: 2, cores: 2, operations: [ compute exponential(100ms) ] } }
clients:
  users: { target: api, arrivals: poisson(40/s), operations: { get: 100% } }
expect:
  - p99(users) < 1s
