# Command: run
# Answer: asks for nodes.api.params.cores
# Because: 10/s x 150 ms = 1.5 cores, and the file does not say how many a node has.
# Corrected: A pass would rest on the unstated cores.
duration: 20s
nodes:
  api: { model: service, params: { operations: [ compute 150ms ], threads: 4 } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 200ms
