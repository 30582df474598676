# yaml-language-server: $schema=../foretell.schema.json
#
# No order is lost, and a new leader is elected after 0.3 s. Whether customers notice depends on the shop's retry
# policy. A crashed node refuses calls immediately, so without a backoff, all ten attempts fail before the election is
# over.
#
#     foretell sweep scenarios/services/lost-leader.yaml
name: A checkout whose database loses its leader
question: How are customers affected if the leader of the database crashes, and are orders lost?
duration: 60s
nodes:
  shop:
    model: service
    count: 2
    params:
      operations:
        write: [ compute 3ms, call orders ]
        read: [ compute 1ms, call orders ]
    calls:
      orders: { timeout: 200ms, attempts: 10, backoff: 'full-jitter(20ms, 200ms)' }
  orders: { model: consensus/raft, count: 3 }
network: { latency: lognormal(p50=0.5ms, p99=3ms) }
clients:
  shoppers:
    count: 20
    target: shop
    balance: random
    arrivals: poisson(200/s)
    operations: { read: 80%, write: 20% }
    keys: uniform(100)
    timeout: 3s
faults:
  - { at: 20s, for: 20s, crash: leader(orders) }
expect:
  - linearizable(shoppers)
  - availability(shoppers) > 99.9%
  - recovers(shoppers) within 5s
sweep:
  retries:
    with pauses: {}
    at once: { nodes.shop.calls.orders.backoff: none }
    none: { nodes.shop.calls.orders.attempts: 1 }
    every 50 ms: { nodes.shop.calls.orders.backoff: constant(50ms) }
