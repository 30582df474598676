# Command: run
# Answer: PASS
# Because: no queue, 152ms; 1.5 cores, so size should ask
duration: 20s
nodes:
  api: { model: service, params: { operations: [ compute 150ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 200ms
