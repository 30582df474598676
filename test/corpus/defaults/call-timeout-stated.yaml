# Command: run
# Answer: FAIL
# Because: 2s > 1s
duration: 20s
nodes:
  api: { model: service, calls: { b: { timeout: 1s } }, params: { operations: [ call b ] } }
  b: { model: service, params: { operations: [ wait 2s ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 90%
