# Question: Does a limit of 30/s per tenant protect shoppers when a scraper sends 150/s to a catalogue that serves 100/s?
# Because: 30 + 10 = 40/s x 20 ms / 2 cores = 40 % busy. A burst of 30 drains in 300 ms. 80 % of the scraper's requests are refused.
# Command: run
# Answer: PASS
duration: 1min
nodes:
  edge: { model: gateway, params: { upstream: catalogue, limit: 30, period: 1s, limitPer: tenant } }
  catalogue: { model: service, params: { cores: 2, operations: [ compute 20ms ] } }
clients:
  shoppers: { target: edge, arrivals: poisson(10/s) }
  scraper: { target: edge, arrivals: constant(150/s) }
expect:
  - availability(shoppers) > 99%
  - p99(shoppers) < 500ms
  - utilisation(catalogue.cores) < 50%
  - error-rate(scraper) > 75%
