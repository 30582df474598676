# Command: run
# Answer: PASS
# Because: 2s < 10s
duration: 20s
nodes:
  api: { model: service, params: { operations: [ call b ] } }
  b: { model: service, params: { operations: [ wait 2s ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 90%
