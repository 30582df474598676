# yaml-language-server: $schema=../foretell.schema.json
#
# Three in ten requests are for a product page, which shows reviews. When reviews take 20 times as long, those requests
# hold all 40 threads of the site, and searches fail although they need no reviews. A timeout frees the threads, but
# each product page waits until the timeout expires. A circuit breaker avoids that wait. A bulkhead of 10 connections
# protects the searches without a short timeout, and is the only remedy that still shows some reviews. With all three
# remedies, the fallback is a page without reviews.
#
#     foretell run scenarios/services/slow-dependency.yaml
#     foretell sweep scenarios/services/slow-dependency.yaml
#
# EXPECTED: fail
name: A slow dependency
question: Does search keep working while the reviews are slow, with and without a timeout, a breaker or a bulkhead?
duration: 60s
nodes:
  site:
    model: service
    params:
      threads: 40
      operations:
        search: [ compute 2ms, call index.read ]
        product: [ compute 2ms, call reviews.read ]
    calls:
      reviews: { timeout: 30s, fallback: value(null) }
  index: { model: service, params: { operations: [ "wait lognormal(p50=10ms, p99=40ms)" ] } }
  reviews: { model: service, params: { operations: [ "wait lognormal(p50=80ms, p99=200ms)" ] } }
network: { latency: 0.5ms }
clients:
  visitors: { target: site, arrivals: poisson(100/s), operations: { search: 70%, product: 30% }, timeout: 3s }
faults:
  - { at: 15s, for: 25s, slow: reviews, by: 20 }
expect:
  - p99(visitors.search) < 100ms
sweep:
  protection:
    timeout: { nodes.site.calls.reviews.timeout: 300ms }
    none: {}
    timeout and breaker: { nodes.site.calls.reviews.timeout: 300ms, nodes.site.calls.reviews.breaker: 'failures(5, open=3s)' }
    bulkhead: { nodes.site.calls.reviews.limit: 'pool(10, queueLimit=0)' }
