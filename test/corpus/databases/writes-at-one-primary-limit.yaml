# Command: limit
# Answer: 7900..8420
# Because: A request takes 1.9 ms of the database, so 16 cores saturate at 8,421/s.
question: Reads go to the cache and writes to one 16-core Postgres. How much traffic can we take?
nodes:
  api:
    model: service
    count: 6
    params:
      cores: 4
      operations:
        feed: [ compute 1ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        post: [ compute 1ms, call db.write ]
    calls:
      db: { limit: pool(15) }
  cache: { model: redis, params: { hitRatio: 80% } }
  db: { model: postgres, count: 1, params: { cores: 16, service: { read: exponential(5ms), write: exponential(10ms) } } }
clients:
  users: { target: api, arrivals: poisson(4000/s), operations: { feed: 90%, post: 10% }, keys: uniform(1M) }
expect:
  - p99(users) < 200ms
