# Command: run
# Answer: PASS
# Because: Three attempts at a 2 % error rate all fail 0.02^3 = 0.0008 % of the time, far below 0.1 %.
question: Do two retries hide a card provider that fails 2 % of its calls?
nodes:
  checkout:
    model: service
    count: 2
    params: { cores: 2, threads: 100, operations: { pay: [ compute 5ms, call provider ] } }
    calls:
      provider: { timeout: 3s, attempts: 3, backoff: constant(200ms) }
  provider: { model: service, params: { operations: [ "wait lognormal(p50=300ms, p99=1200ms)", fail 2% ] } }
clients:
  buyers: { target: checkout, arrivals: poisson(40/s), timeout: 10s }
expect:
  - availability(buyers) > 99.9%
  - p99(buyers) < 2500ms
