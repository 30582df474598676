# Command: run
# Answer: FAIL
# Because: Without the cache, 6000/s x 3 ms = 18 cores reach a database that has 8, so over half of the reads fail.
question: Can the database carry the feed while Redis is down for 30 s?
nodes:
  feed:
    model: service
    count: 8
    params:
      cores: 4
      operations:
        timeline: [ compute 2ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
    calls:
      cache: { timeout: 50ms, fallback: value(null) }
      db: { timeout: 500ms, limit: pool(10) }
  cache: { model: redis, params: { hitRatio: 97% } }
  db: { model: postgres, params: { cores: 8, service: exponential(3ms) } }
clients:
  users: { target: feed, arrivals: poisson(6000/s), keys: "zipf(1M, 1)", timeout: 1s }
faults:
  - { at: 20s, for: 30s, crash: cache }
expect:
  - availability(users) > 99% in every 10s
