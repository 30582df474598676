# Command: run
# Answer: PASS
# Because: no buy is sent
duration: 20s
nodes:
  api: { model: service, params: { operations: { read: [ wait 1ms ], write: [ wait 1ms ], buy: [ fail ] } } }
clients:
  users: { target: api, arrivals: constant(10/s), operations: { read: 50%, write: 50% } }
expect:
  - availability(users) > 90%
