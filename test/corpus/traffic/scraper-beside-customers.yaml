# Command: run
# Answer: PASS
# Because: 1,600/s pass the limit, and use 8 of 16 cores.
question: Does a limit of 1,000/s per tenant protect the other customers when a scraper sends 5,000/s?
nodes:
  edge: { model: gateway, params: { upstream: lb, limit: 1000, period: 1s, limitPer: tenant } }
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 4
    params: { cores: 4, operations: [ compute exponential(5ms) ] }
clients:
  customer: { target: edge, arrivals: poisson(600/s) }
  scraper: { target: edge, arrivals: poisson(5000/s) }
expect:
  - p99(customer) < 60ms
  - availability(customer) > 99.9%
  - utilisation(api.cores) < 60%
