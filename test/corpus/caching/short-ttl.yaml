# Command: run
# Answer: FAIL
# Because: 0.1/s per key x 5 s = 0.5; hit ratio 0.5/1.5 = 33 % < 60 %
duration: 2min
nodes:
  api: { model: service, params: { operations: [ call cache.get, if missing: [ call db.read, call cache.set ] ] } }
  cache: { model: caching/cache, count: 2, params: { like: memcached@1.6, capacity: 100000, ttl: 5s } }
  db: { model: postgres }
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(1000) }
expect:
  - hit-ratio(cache) > 60%
