# Command: run
# Answer: PASS
# Because: The limit admits 500 + 200 = 700/s of a capacity of 3200/s; even a burst of 500 drains in 160 ms.
question: Does a per-tenant rate limit protect other customers from a runaway script?
nodes:
  edge: { model: gateway, params: { upstream: api, limit: 500, period: 1s, limitPer: tenant } }
  api: { model: service, count: 4, params: { cores: 4, operations: [ compute 5ms ] } }
clients:
  customer: { target: edge, arrivals: poisson(200/s) }
  script: { target: edge, arrivals: "spike(50/s, 5000/s, at=30s, for=1min)" }
expect:
  - p99(customer) < 400ms in every 10s
  - availability(customer) > 99.9%
