# Command: run
# Answer: FAIL
# Because: Five failures in a row come once in 840 s, and open the breaker for 60 s. The availability is 95 % x 840 / 903 = 88 %.
nodes:
  api: { model: service, params: { cores: 8, operations: [ compute 0.5ms, call ads ] }, calls: { ads: { breaker: "failures(5, open=60s)" } } }
  ads: { model: service, params: { operations: [ wait 10ms, fail 5% ] } }
clients: { users: { target: api, arrivals: poisson(4000/s) } }
expect: [ availability(users) > 93% ]
