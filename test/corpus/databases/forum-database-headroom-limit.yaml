# Command: limit
# Answer: 3950..4200
# Because: A request costs the database 0.9 x 0.1 x 2 ms + 0.1 x 5 ms = 0.68 ms; 70 % of 4 cores / 0.68 ms = 4118/s.
question: At what traffic does the forum's database pass 70 % CPU?
nodes:
  api:
    model: service
    count: 6
    params:
      cores: 4
      operations:
        thread: [ compute 2ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        post: [ compute 2ms, call db.write ]
    calls:
      db: { limit: pool(10) }
  cache: { model: redis, params: { hitRatio: 90% } }
  db: { model: postgres, params: { cores: 4, service: { read: 2ms, write: 5ms } } }
clients:
  members: { target: api, arrivals: poisson(2000/s), operations: { thread: 90%, post: 10% }, keys: uniform(1M) }
expect:
  - utilisation(db.cores) < 70%
  - p99(members) < 200ms
