# Command: run
# Answer: FAIL
# Because: 300k requests x 0.02% = 60 failures
duration: 20s
continue: false

nodes:
  api: { model: service, params: { operations: [ fail 0.02% ] } }
clients:
  users: { target: api, arrivals: constant(5/s) }
expect:
  - availability(users) >= 100%
