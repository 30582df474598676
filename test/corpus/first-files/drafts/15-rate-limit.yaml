# Command: run
# Answer: PASS
# Because: The scraper is held to 50/s; 70/s x 10 ms = 35 % of 2 cores; the customer is under its limit.
question: Does a limit of 50/s per client protect a customer from a scraper?
duration: 40s
nodes:
  gateway: { model: traffic/rate-limiter, params: { upstream: api, rate: 50/s, burst: 20, per: client } }
  api:
    model: service
    params:
      cores: 2
      operations:
        get: [ compute 10ms ]
clients:
  customer: { target: gateway, arrivals: poisson(20/s) }
  scraper: { target: gateway, arrivals: poisson(400/s) }
expect:
  - availability(customer) > 99%
  - p99(customer) < 200ms
