# yaml-language-server: $schema=../foretell.schema.json
#
# The breaker does not help. It does not count slow responses as failures, and it cannot see a timeout that is applied
# outside it. It therefore stays closed, and every page waits 500 ms for as long as the fault lasts. If the timeout is
# inside the breaker, the breaker opens after five calls, and pages are served immediately without reviews. Even then
# the p99 stays high, because cockatiel makes all calls wait for each half-open probe. If the breaker rejects those
# calls instead (wait=false), the p99 is about 35 ms.
#
#     foretell sweep scenarios/services/timeout-outside-breaker.yaml
#
# EXPECTED: fail
name: A breaker that never opens
question: Does a circuit breaker protect a page from a slow service if the timeout is outside the breaker?
duration: 60s
nodes:
  web:
    model: service
    params:
      operations:
        page: [ compute 2ms, call reviews.get ]
    calls:
      reviews:
        like: cockatiel@4
        timeout: 500ms
        breaker: failures(5, open=10s, timeouts=false)
        fallback: value(null)
  reviews: { model: service, params: { operations: [ wait uniform(10ms, 30ms) ] } }
network: { latency: 0.5ms }
clients:
  visitors: { target: web, arrivals: poisson(200/s) }
faults:
  - { at: 15s, for: 30s, slow: reviews, by: 100 }
expect:
  - p90(visitors) < 50ms during faults
sweep:
  timeout:
    inside the breaker: { nodes.web.calls.reviews.breaker: 'failures(5, open=10s)' }
    outside the breaker: {}
    inside, wait=false: { nodes.web.calls.reviews.breaker: 'failures(5, open=10s, wait=false)' }
