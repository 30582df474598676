question: Are small tenants safe from a large one behind the gateway?
nodes:
  gateway: { model: traffic/gateway, params: { upstream: api, limitPer: tenant, limit: 2000, period: 1s } }
  api: { model: service, count: 4, params: { cores: 2, threads: 32, queueLimit: 500, operations: [ compute exponential(5ms) ] } }
clients:
  small: { target: gateway, arrivals: poisson(600/s), timeout: 2s }
  large: { target: gateway, arrivals: "profile(0s 300/s, 20s 300/s, 20s 2500/s, 50s 2500/s, 50s 300/s)", timeout: 2s }
expect:
  - p99(small) < 100ms
