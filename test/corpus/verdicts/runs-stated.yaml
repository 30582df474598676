# Command: run
# Answer: PASS
# Because: 100 requests: 98% chance of none
duration: 20s
continue: false
runs: 1
nodes:
  api: { model: service, params: { operations: [ fail 0.02% ] } }
clients:
  users: { target: api, arrivals: constant(5/s) }
expect:
  - availability(users) >= 100%
