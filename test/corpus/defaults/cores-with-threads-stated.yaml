# Command: run
# Answer: PASS
# Because: 1.5 busy of 4 threads; size should give 2 threads
duration: 20s
nodes:
  api: { model: service, params: { operations: [ compute 150ms ], threads: 4, cores: unlimited } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 200ms
