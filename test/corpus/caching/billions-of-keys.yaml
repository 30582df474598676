# Command: run
# Answer: PASS
# Because: api 20k x 2ms / 80 cores = 50%. LRU of 8 x 10M of 2 billion keys hits 80% (Che), 78.5% with invalidation. db gets 4,600/s x 3ms / 32 = 43%. p99 about 15ms.
nodes:
  api:
    model: service
    count: 10
    params:
      cores: 8
      operations:
        read: [ compute 2ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        write: [ compute 2ms, call db.write, call cache.invalidate ]
  cache: { model: redis, count: 8, params: { capacity: 10M } }
  db: { model: postgres, params: { cores: 32, service: exponential(3ms) } }
clients:
  users:
    target: api
    arrivals: poisson(20000/s)
    operations: { read: 98%, write: 2% }
    keys: zipf(2000000000, 1)
expect:
  - p99(users) < 50ms
  - hit-ratio(cache) > 70%
  - utilisation(db.cores) < 70%
