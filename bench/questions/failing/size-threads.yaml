question: How many threads hide a slow payment provider?
nodes:
  shop:
    model: service
    count: 3
    params:
      cores: 4
      threads: 20
      operations: { browse: [ compute 4ms ], pay: [ compute 4ms, call payments ] }
    calls: { payments: { timeout: 5s } }
  payments: { model: service, params: { operations: [ "wait lognormal(p50=300ms, p99=1.5s)" ] } }
clients:
  users: { target: shop, arrivals: poisson(600/s), operations: { browse: 80%, pay: 20% } }
faults:
  - { at: 20s, for: 40s, slow: payments, by: 4 }
expect:
  - p99(users.browse) < 100ms
