# Command: run
# Answer: FAIL
# Because: Five attempts fail in a row once in 3.4 million, which is every 53 min. The breaker is then open for 10 s, so 99.7 % succeed.
nodes:
  api: { model: service, params: { operations: [ call rates ] }, calls: { rates: { timeout: 1s, attempts: 3, breaker: "failures(5, open=10s)" } } }
  rates: { model: service, params: { operations: [ wait 2ms, fail 5% ] } }
clients: { users: { target: api, arrivals: poisson(1000/s) } }
expect: [ availability(users) > 99.9% ]
