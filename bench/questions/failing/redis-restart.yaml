question: Does the database survive a restart of Redis?
nodes:
  api:
    model: service
    count: 6
    params:
      cores: 2
      operations:
        get: [ compute 1ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
    calls: { cache: { timeout: 50ms, fallback: value(null) }, db: { limit: pool(20), timeout: 2s } }
  cache: { model: redis, params: { capacity: 200k } }
  db: { model: postgres, params: { cores: 8, service: 5ms } }
clients:
  users: { target: api, arrivals: poisson(2500/s), keys: "zipf(500k, 1.1)" }
faults:
  - { at: 20s, for: 5s, crash: cache }
expect:
  - p99(users) < 250ms
  - availability(users) > 99.9%
