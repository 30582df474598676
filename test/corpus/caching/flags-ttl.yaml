# Command: run
# Answer: PASS
# Because: 200 keys at 1/s each with ttl 10 s: hit ratio 10/11 = 91 %, db 18/s
duration: 70s
warmUp: 15s
nodes:
  api: { model: service, params: { operations: { get: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } } }
  cache: { model: caching/cache, params: { like: memcached@1.6, ttl: 10s } }
  db: { model: database }
clients:
  apps: { target: api, arrivals: poisson(200/s), keys: uniform(200) }
expect:
  - hit-ratio(cache) > 85%
  - request-rate(db) < 25/s
