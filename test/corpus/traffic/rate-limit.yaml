# Command: run
# Answer: PASS
# Because: The scraper is held to 50/s; 70/s x 10 ms = 35 % of 2 cores; the customer is under its limit.
question: Does a limit of 50/s per client protect a customer from a scraper?
duration: 40s
nodes:
  gateway: { model: traffic/gateway, params: { upstream: api, limit: 50, burst: 20, limitPer: client } }
  api:
    model: service
    params:
      cores: 2
      operations:
        get: [ compute 10ms ]
clients:
  customer: { target: gateway, operations: { get: 100% }, arrivals: poisson(20/s) }
  scraper: { target: gateway, operations: { get: 100% }, arrivals: poisson(400/s) }
expect:
  - availability(customer) > 99%
  - p99(customer) < 200ms
