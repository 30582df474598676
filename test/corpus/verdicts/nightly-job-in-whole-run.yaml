# Command: run
# Answer: PASS
# Because: The job blocks the nodes for 3 s of a day, which is far less than 1 % of the requests.
nodes:
  api: { model: service, count: 8, params: { cores: 2, schedule: { reindex: 24h }, operations: { get: [ compute 1ms ], reindex: [ parallel: [ compute 3s, compute 3s ] ] } } }
clients: { users: { target: api, arrivals: poisson(5000/s), operations: { get: 100% } } }
expect: [ p99(users) < 200ms ]
