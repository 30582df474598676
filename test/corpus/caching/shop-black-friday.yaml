# Command: run
# Answer: PASS
# Because: 5000/s x 4 ms = 20 of 48 api cores; 5 % misses x 4 ms = 1 of 4 database cores; the p99 is near 15 ms.
question: Do product pages stay fast at the Black Friday peak?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 12
    params:
      cores: 4
      operations:
        view: [ compute 4ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
    calls:
      db: { limit: pool(5) }
  cache: { model: redis, params: { hitRatio: 95% } }
  db: { model: postgres, params: { cores: 4, service: exponential(4ms) } }
clients:
  shoppers: { target: lb, arrivals: poisson(5000/s), keys: "zipf(100k, 1)" }
expect:
  - p99(shoppers) < 100ms
  - availability(shoppers) > 99.9%
