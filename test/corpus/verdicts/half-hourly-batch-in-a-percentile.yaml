# Command: run
# Answer: FAIL
# Because: Every 30 min a batch takes both cores for 10 s, and the backlog needs 30 s more to drain. That delays 2.2 % of the requests.
nodes:
  api: { model: service, params: { cores: 2, operations: { get: [ compute 0.5ms ], export: [ compute 2s ] } } }
clients:
  users: { target: api, arrivals: poisson(3000/s), operations: { get: 100% } }
  exports: { target: api, arrivals: "every(30min, batch=10)", operations: { export: 100% }, timeout: 60s }
expect: [ p99(users) < 100ms ]
