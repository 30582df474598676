# yaml-language-server: $schema=../foretell.schema.json
#
# With the values in this file, the shop recovers. Payments are slow for a second, the shop retries each payment once,
# and the system soon returns to normal. The hunt varies the load, timeouts and faults, and finds a retry storm within a
# few seeds. The minimal case keeps three of the five services: the gateway, the shop and payments, which can serve 200
# requests per second. With each order retried, payments never recovers from a short fault. If the shop does not
# retry, a hundred seeds find no failure:
#
#     foretell hunt scenarios/services/shop-hunt.yaml
#     foretell hunt scenarios/services/shop-hunt.yaml --runs 100 --set nodes.shop.calls.payments.attempts=1
name: A shop after a bad second, hunted
question: With which load and timeouts does a shop not recover from a slow second?
duration: 20s
nodes:
  gateway:
    model: service
    params: { operations: [ compute 1ms, call shop ] }
    calls: { shop: { timeout: 2s } }
  shop:
    model: service
    count: 2
    params: { operations: [ compute 2ms, parallel: [ call stock, call prices ], call payments ] }
    calls: { payments: { timeout: 1s, attempts: 2 } }
  stock: { model: service, params: { operations: [ wait exponential(3ms) ] } }
  prices: { model: service, params: { operations: [ compute 1ms ] } }
  payments: { model: service, params: { cores: 4, operations: [ compute exponential(20ms) ] } }
network: { latency: 0.5ms }
clients:
  users: { target: gateway, arrivals: poisson(100/s), operations: { order: 100% }, timeout: 2s }
faults:
  - { at: 1s, for: 1s, slow: payments, by: 5 }
expect:
  - recovers(users) within 5s
hunt:
  faults: 0..1
  network: as-is
  workload: as-is
  vary:
    clients.users.arrivals: 60/s..130/s
    nodes.shop.calls.payments.timeout: 50ms..2s
