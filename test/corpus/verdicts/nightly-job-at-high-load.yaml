# Command: run
# Answer: FAIL
# Because: Once a day, a job holds both cores of each node for 3 s, which is 30 % of a window.
nodes:
  api: { model: service, count: 8, params: { cores: 2, schedule: { reindex: 24h }, operations: { get: [ compute 1ms ], reindex: [ parallel: [ compute 3s, compute 3s ] ] } } }
clients: { users: { target: api, arrivals: poisson(5000/s), operations: { get: 100% } } }
expect: [ p99(users) < 200ms in every 10s ]
