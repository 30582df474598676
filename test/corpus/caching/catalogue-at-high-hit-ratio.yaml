# Command: run
# Answer: PASS
# Because: 400 misses/s x 6 ms = 2.4 of 8 cores, and the p99 is about 22 ms.
question: Does the catalogue hold a p99 of 40 ms at 8,000/s with a 95 % cache hit ratio and one Postgres?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 8
    params:
      cores: 4
      operations:
        view: [ compute 2ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
    calls:
      db: { limit: pool(10) }
  cache: { model: redis, params: { hitRatio: 95% } }
  db: { model: postgres, count: 1, params: { cores: 8, service: exponential(6ms) } }
clients:
  users: { target: lb, arrivals: poisson(8000/s), keys: "zipf(1M, 1)" }
expect:
  - p99(users) < 40ms
  - utilisation(db.cores) < 50%
