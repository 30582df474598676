nodes:
  gw: { model: gateway, count: 2, params: { upstream: api, limit: 20, burst: 20, limitPer: key } }
  api: { model: service, count: 4, params: { cores: 2, operations: [ compute exponential(10ms) ] } }
clients: { users: { target: gw, arrivals: poisson(500/s), keys: "zipf(1000, 1)" } }
expect: [ p99(users) < 1s ]
