# Command: run
# Answer: PASS
# Because: The job takes one of the two cores of each node, and the other is 38 % busy.
nodes:
  api: { model: service, count: 8, params: { cores: 2, schedule: { reindex: 24h }, operations: { get: [ compute 1ms ], reindex: [ compute 3s ] } } }
clients: { users: { target: api, arrivals: poisson(3000/s), operations: { get: 100% } } }
expect: [ p99(users) < 200ms in every 10s ]
