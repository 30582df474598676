# Command: run
# Answer: FAIL
# Because: a third are buy and fail
duration: 20s
nodes:
  api: { model: service, params: { operations: { read: [ wait 1ms ], write: [ wait 1ms ], buy: [ fail ] } } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 90%
