# yaml-language-server: $schema=../foretell.schema.json
#
# An order occupies one of the shop's 50 threads until it is paid. If a payment takes 580 ms instead of 116 ms, a
# hundred orders per second need 58 threads. Customers who only browse then have to wait too. Retries make this worse. A
# short timeout keeps browsing fast, but some orders then fail even without a fault. A circuit breaker also keeps
# browsing fast. It rejects orders only during the fault, but then it rejects nearly all of them.
#
#     foretell sweep scenarios/services/slow-payments.yaml
#
# EXPECTED: fail
name: Slow payments
question: How are customers affected if payments take five times as long for a minute?
duration: 120s
warmUp: 5s
nodes:
  shop:
    model: service
    calls: { payments: { timeout: 1s } }
    params:
      threads: 50
      operations:
        browse: [ compute 2ms ]
        order: [ compute 3ms, call payments.charge ]
  payments: { model: service, params: { operations: [ wait lognormal(p50=80ms, p99=600ms) ] } }
network: { latency: 0.5ms }
clients:
  shoppers:
    target: shop
    arrivals: poisson(200/s)
    operations: { browse: 50%, order: 50% }
    timeout: 5s
faults:
  - { at: 30s, for: 60s, slow: payments, by: 5 }
expect:
  - p99(shoppers.browse) < 100ms
  - recovers(shoppers) within 10s
sweep:
  patience:
    300ms: { nodes.shop.calls.payments.timeout: 300ms }
    1s: {}
    three times 1s: { nodes.shop.calls.payments.attempts: 3 }
    5s: { nodes.shop.calls.payments.timeout: 5s }
    1s and a breaker: { nodes.shop.calls.payments.breaker: 'share(50%, last=20, slow=400ms, open=5s)' }
