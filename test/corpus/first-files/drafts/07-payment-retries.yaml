# Command: run
# Answer: PASS
# Because: Three tries at 5 % errors leave 0.0125 %; three tries take about 1.5 s.
question: Do two retries hide the payment provider's 5 % errors?
duration: 3m
nodes:
  checkout:
    model: service
    params:
      operations:
        pay: [ compute 5ms, call stripe ]
    calls:
      stripe: { timeout: 2s, retries: 2, backoff: 100ms }
  stripe: { model: external, params: { latency: 400ms, errorRate: 5% } }
clients:
  users: { target: checkout, arrivals: poisson(30/s) }
expect:
  - availability(users) > 99.5%
  - p99(users) < 3s
