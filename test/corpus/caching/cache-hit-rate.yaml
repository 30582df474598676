# Command: run
# Answer: PASS
# Because: 10 % of 300/s x 20 ms = 0.6 of 2 cores (30 %).
question: With a 90 % hit rate, is a 2-core database enough for the catalogue?
duration: 40s
nodes:
  api:
    model: service
    params:
      cores: 4
      operations:
        read: [ compute 2ms, call redis, if missing: [ call db, call redis.fill ] ]
  redis: { model: caching/cache, params: { hitRatio: 90% } }
  db: { model: database, params: { cores: 2, service: 20ms } }
clients:
  users: { target: api, operations: { read: 100% }, arrivals: poisson(300/s) }
expect:
  - p99(users) < 150ms
  - utilisation(db) < 60%
