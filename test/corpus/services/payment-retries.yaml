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
      stripe: { timeout: 2s, attempts: 3, backoff: constant(100ms) }
  stripe: { model: service, params: { operations: [ wait 400ms, fail 5% ] } }
clients:
  users: { target: checkout, operations: { pay: 100% }, arrivals: poisson(30/s) }
expect:
  - availability(users) > 99.5%
  - p99(users) < 3s
