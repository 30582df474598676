# Command: run --no-advice
# Answer: FAIL
# Because: each key is read 0.02/s, 12 hits per miss with 10min TTL: 92.3% < 97%.
duration: 1min
nodes:
  api: { model: service, params: { operations: { read: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } } }
  cache: { model: redis, params: { capacity: 10k, ttl: 10min } }
  db: { model: postgres, params: { cores: 2, service: 5ms } }
clients:
  users: { target: api, arrivals: poisson(20/s), keys: uniform(1000) }
expect: [ hit-ratio(cache) > 97% ]
