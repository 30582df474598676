name: One busy server
question: Does one core keep the p99 below 50 ms?
duration: 20s
runs: 3
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: api, arrivals: poisson(70/s) }
expect:
  - p99(users) < 50ms
