# yaml-language-server: $schema=../foretell.schema.json
#
# Because of the fallback, a third of the visitors get a page without recommendations, as fast as usual. Without the
# fallback, no page is served during the fault.
#
#     foretell sweep scenarios/services/frontend.yaml
name: A page that can do without one of its parts
question: How are visitors affected if recommendations fail for twenty seconds?
duration: 60s
nodes:
  page:
    model: service
    count: 2
    params:
      threads: 64
      operations: [ compute 2ms, parallel: [ call catalogue, call recommendations ] ]
    calls:
      recommendations: { timeout: 100ms, fallback: value(null), breaker: 'share(50%, last=20, open=1s)' }
  catalogue: { model: service, params: { operations: [ wait lognormal(p50=5ms, p99=40ms) ] } }
  recommendations: { model: service, params: { operations: [ wait lognormal(p50=20ms, p99=80ms) ] } }
network: { latency: 0.5ms }
clients:
  visitors: { target: page, balance: round-robin, arrivals: poisson(200/s), operations: { view: 100% }, timeout: 2s }
faults:
  - { at: 20s, for: 20s, pause: recommendations }
expect:
  - availability(visitors) > 99.9%
  - degraded(visitors) < 5% outside faults
  - p99(visitors) < 150ms
  - recovers(visitors) within 5s
sweep:
  fallback:
    and breaker: {}
    none: { nodes.page.calls.recommendations.fallback: none }
    after 100 ms: { nodes.page.calls.recommendations.breaker: none }
