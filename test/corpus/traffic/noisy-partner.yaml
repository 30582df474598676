# Command: run
# Answer: PASS
# Because: the scraper is cut to 40/s; (40 + 15) x 20 ms / 2 cores = 55 %
duration: 1min
nodes:
  gw: { model: gateway, params: { upstream: api, limit: 40, period: 1s, limitPer: tenant } }
  api: { model: service, params: { cores: 2, operations: [ compute 20ms ] } }
clients:
  scraper: { target: gw, arrivals: poisson(180/s) }
  partner: { target: gw, arrivals: poisson(15/s) }
expect:
  - availability(partner) > 99%
  - utilisation(api.cores) < 65%
