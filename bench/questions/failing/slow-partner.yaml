question: Does browsing stay fast while the shipping partner is slow?
nodes:
  web:
    model: service
    count: 4
    params:
      cores: 4
      threads: 50
      operations:
        browse: [ compute 5ms, call db.read ]
        quote: [ compute 5ms, call shipping ]
    calls: { shipping: { timeout: 10s } }
  db: { model: postgres, params: { cores: 8, service: 3ms } }
  shipping: { model: service, params: { operations: [ "wait lognormal(p50=150ms, p99=700ms)" ] } }
clients:
  users: { target: web, arrivals: poisson(800/s), operations: { browse: 85%, quote: 15% }, timeout: 15s }
faults:
  - { at: 30s, for: 1min, slow: shipping, by: 20 }
expect:
  - p99(users.browse) < 200ms
