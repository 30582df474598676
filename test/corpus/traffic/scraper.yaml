# Command: run
# Answer: PASS
# Because: scraper cut to 40/s; 60/s x 15 ms / 2 cores = 45 %; customers are under their limit
duration: 45s
nodes:
  gw: { model: traffic/gateway, params: { upstream: api, limit: 40, burst: 20, limitPer: client } }
  api: { model: service, params: { cores: 2, operations: [ compute 15ms ] } }
clients:
  customers: { target: gw, arrivals: poisson(20/s) }
  scraper: { target: gw, arrivals: constant(250/s) }
expect:
  - error-rate(customers) < 1%
  - utilization(api) < 60%
