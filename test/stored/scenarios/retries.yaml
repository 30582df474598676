name: Retries
question: Does a shop that retries recover from a slow second?
duration: 12s
nodes:
  shop:
    model: service
    params: { operations: [ call payments ] }
    calls: { payments: { timeout: 200ms, attempts: 3 } }
  payments: { model: service, params: { cores: 1, operations: [ compute 20ms ] } }
clients:
  users: { target: shop, arrivals: poisson(30/s), operations: { order: 100% }, timeout: 2s }
faults:
  - { at: 2s, for: 1s, slow: payments, by: 5 }
expect:
  - recovers(users) within 5s
