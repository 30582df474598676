# Command: size --vary nodes.api.count
# Answer: asks for nodes.api.params.cores
# Because: The work is 60/s x 200 ms = 12 cores, and the file does not say how many a node has.
duration: 5min
nodes:
  api: { model: service, count: 2, params: { operations: [ compute 200ms, call db ] } }
  db: { model: database }
clients:
  users: { target: api, balance: round-robin, arrivals: poisson(60/s), operations: { write: 100% } }
expect:
  - p99(users) < 500ms
