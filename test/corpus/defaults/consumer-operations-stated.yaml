# Command: run
# Answer: PASS
# Because: 10/s x 10ms = 10%
duration: 20s
nodes:
  q: { model: queue, params: { consumers: api } }
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: q, arrivals: constant(10/s), operations: { read: 50%, write: 50% } }
expect:
  - availability(users) > 90%
