# Command: run
# Answer: PASS
# Because: api 600 x 6ms / 12 cores = 30%; primary 60 x 10ms / 4 = 15%; api limits at about 1900/s; without the cache replicas are 540 x 6ms / 8 = 41% busy
name: Shop
question: Does the shop meet its SLO at 600 requests per second, and what breaks it?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 3
    params:
      cores: 4
      threads: 100
      operations:
        browse: [ compute exponential(6ms), call cache.read, if missing: [ call db.read, call cache.fill ] ]
        checkout: [ compute exponential(6ms), call payments, call db.write ]
    calls:
      cache: { timeout: 50ms, fallback: value(null) }
      payments: { timeout: 2s }
      db: { limit: pool(20), balance: read-replicas, timeout: 1s }
  cache: { model: redis, params: { hitRatio: 85% } }
  payments: { model: service, params: { operations: [ "wait lognormal(p50=120ms, p99=500ms)" ] } }
  db:
    model: postgres
    count: 3
    params: { cores: 4, service: { read: exponential(6ms), write: exponential(10ms) }, failoverAfter: 10s }
clients:
  users: { target: lb, arrivals: poisson(600/s), operations: { browse: 90%, checkout: 10% }, keys: uniform(100k) }
expect:
  - p99(users.browse) < 150ms
  - p99(users.checkout) < 800ms
  - availability(users) > 99.9%
