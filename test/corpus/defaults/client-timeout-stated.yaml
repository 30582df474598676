# Command: run
# Answer: FAIL
# Because: 2s > 1s
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 2s ] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
expect:
  - availability(users) > 90%
