# Command: run
# Answer: PASS
# Because: 10,000/s x 2 ms = 20 of 48 cores, and only 6 % of the requests reach the database.
name: Catalog at 10,000/s
question: Do 12 pods, Redis and Postgres serve Black Friday with a p99 below 50 ms?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 12
    params:
      cores: 4
      threads: 200
      operations:
        view: [ compute exponential(2ms), call cache.read, if missing: [ call db.read, call cache.fill ] ]
        update: [ compute exponential(2ms), call db.write, call cache.invalidate ]
    calls:
      db: { limit: pool(20), balance: read-replicas }
  cache: { model: redis, params: { hitRatio: 95% } }
  db: { model: postgres, count: 3, params: { cores: 8, service: { read: 4ms, write: 6ms } } }
clients:
  users:
    target: lb
    arrivals: poisson(10000/s)
    operations: { view: 99%, update: 1% }
    keys: zipf(1M, 0.9)
expect:
  - p99(users) < 50ms
  - availability(users) > 99.9%
  - utilisation(api.cores) < 60%
