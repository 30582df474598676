# Command: run
# Answer: FAIL
# Because: 310/s x 6 ms keeps two cores 93 % busy, so the p99 is about 4.6 / 23 = 200 ms.
question: Does the primary cope while its replicas get no reads?
nodes:
  api:
    model: service
    count: 2
    params:
      cores: 2
      operations: { view: [ compute 2ms, call db.read ], buy: [ compute 2ms, call db.write ] }
  db: { model: postgres, count: 3, params: { cores: 2, service: exponential(6ms) } }
clients:
  users: { target: api, arrivals: poisson(310/s), operations: { view: 95%, buy: 5% } }
expect:
  - p99(users) < 100ms
