# PASS, also at any length: the load is 90 %. This is a control.
duration: 60s
warmUp: 5s
nodes:
  api: { model: service, params: { cores: 2, operations: [compute exponential(60ms)] } }
clients:
  users: { target: api, arrivals: poisson(30/s), timeout: 1min }
expect: ["p99(users) < 5s"]
