# Command: run
# Answer: PASS
# Because: one of four shards is down, so db gets 25 % + 75 % x 10 % = 32.5 % of 120/s = 39/s (from 12/s), 20 % of cores. The 30 s rate crosses 25/s after 15 s, page by 35 s. No user errors.
nodes:
  api:
    model: service
    count: 2
    params: { cores: 2, operations: { read: [ compute 2ms, call cache, if missing: [ call db, call cache.fill ], if failed: [ call db ] ] } }
    calls: { cache: { balance: by-key, timeout: 50ms } }
  cache: { model: redis, count: 4, params: { hitRatio: 90% } }
  db: { model: postgres, params: { cores: 2, service: 10ms } }
  prom: { model: releases/monitoring, params: { targets: db, alerts: { db-load: { when: rate(db) > 25/s, window: 30s } } } }
clients:
  users: { target: api, arrivals: poisson(120/s) }
faults:
  - { at: 60s, for: 60s, crash: cache/2 }
expect:
  - pages within 1min
  - availability(users) > 99.9%
  - rate(db) < 50/s during faults
