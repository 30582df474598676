# yaml-language-server: $schema=../foretell.schema.json
#
# A shop takes an item from stock, charges for it and records the order. If the charge fails, the item is returned to stock.
name: Checkout with payment
question: How are customers affected by a payment provider that is slow for a minute, and does the shop recover?
duration: 5min
nodes:
  shop:
    model: service
    count: 3
    params:
      threads: 32
      operations:
        buy:
          - compute 3ms
          - call stock.take
          - call payments.charge
          - if failed: [ call stock.give, fail ]
          - call orders.write
    calls:
      stock: { timeout: 100ms, attempts: 2 }
      payments: { timeout: 1s, attempts: 3, backoff: "full-jitter(50ms, 1s)", budget: share(10%), breaker: "share(50%, last=50)" }
      orders: { timeout: 500ms, attempts: 5, deadline: 2s }
  stock: { model: service, count: 2, params: { operations: { take: [ wait 2ms ], give: [ wait 2ms ] } } }
  payments: { model: service, count: 2, params: { operations: { charge: [ "wait lognormal(p50=80ms, p99=600ms)", fail 1% ] } } }
  orders: { model: consensus/raft, count: 3 }
clients:
  shoppers: { target: shop, balance: random, arrivals: poisson(100/s), timeout: 3s }
faults:
  - { at: 1min, for: 1min, slow: payments, by: 5 }
expect:
  - availability(shoppers) > 99.9% outside faults in every 1min
  - p99(shoppers) < 900ms outside faults in every 1min
  - recovers(shoppers) within 1min
