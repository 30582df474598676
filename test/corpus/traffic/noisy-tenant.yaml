# Command: run
# Answer: PASS
# Because: noisy tenant is capped at 100/s; 130/s x 15 ms = 1.95 of 4 cores. Even a burst of 100 drains in 375 ms. 75 % of the spike is rejected.
nodes:
  edge: { model: gateway, params: { upstream: lb, limit: 100, period: 1s, limitPer: tenant } }
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 15ms ] } }
clients:
  small: { target: edge, arrivals: poisson(30/s) }
  noisy: { target: edge, arrivals: "spike(20/s, 400/s, at=20s, for=30s)" }
expect:
  - p99(small) < 600ms in every 10s
  - availability(small) > 99.9%
