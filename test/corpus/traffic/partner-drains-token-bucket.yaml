# Command: run
# Answer: FAIL
# Because: 110/s against a refill of 100/s empties the bucket of 30,000 after 50 min. From then on 9.1 % of the requests are refused, against a bound of 1 %.
question: Does a partner that sends 110/s stay clear of the rate limit?
duration: 5min
nodes:
  edge:
    model: gateway
    params: { upstream: api, limit: 100, period: 1s, burst: 30000 }
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 5ms ] } }
clients:
  partner: { target: edge, arrivals: poisson(110/s) }
expect:
  - error-rate(partner) < 1%
