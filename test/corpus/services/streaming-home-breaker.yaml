# Command: run
# Answer: PASS
# Because: Even with no breaker, 400/s x 255 ms holds 102 of 200 threads, and the fallback answers within about 260 ms.
question: Does the home page survive a hanging recommendation service with a timeout, a breaker and a fallback?
nodes:
  home:
    model: service
    count: 4
    params: { cores: 2, threads: 50, operations: { page: [ compute 5ms, call recs ] } }
    calls:
      recs: { timeout: 250ms, attempts: 1, breaker: "failures(5, open=10s)", fallback: value(null) }
  recs: { model: service, count: 2, params: { operations: [ "wait lognormal(p50=40ms, p99=120ms)" ] } }
clients:
  viewers: { target: home, arrivals: poisson(400/s), timeout: 2s }
faults:
  - { at: 30s, for: 1min, slow: recs, by: 100 }
expect:
  - p99(viewers) < 400ms in every 10s
  - availability(viewers) > 99.9%
