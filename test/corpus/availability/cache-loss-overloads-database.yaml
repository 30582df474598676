# Command: run
# Answer: FAIL
# Because: the cache is down 20min / 3d = 4.6e-3. The database then gets 100/s and serves 50/s, so at least half, and with an unbounded queue all, time out: 2.3e-3 to 4.6e-3, plus up to 1.25 times that to drain (1e-2), against 1e-3.
duration: 30d
nodes:
  api:
    model: service
    params: { operations: { read: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } }
    calls: { cache: { fallback: value(null) } }
  cache: { model: redis, params: { hitRatio: 90% } }
  db: { model: database, params: { cores: 1, service: 20ms } }
clients:
  users: { target: api, arrivals: poisson(100/s), timeout: 1s }
faults: [ { crash: cache, mtbf: 3d, mttr: constant(20min) } ]
expect: [ availability(users) > 99.9% ]
