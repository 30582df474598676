# Command: run
# Answer: PASS
# Because: Without the cache, the database gets 1,200/s x 4 ms = 4.8 of 8 cores, or 60 %. The p99 is then about 4.6 x 4 ms + 7 ms = 26 ms, against 100 ms.
question: Can the database carry all reads if the cache is lost for good?
duration: 2min
nodes:
  api:
    model: service
    count: 3
    params: { cores: 2, operations: { read: [ compute 1ms, call cache.read, if missing: [ call db.read, call cache.fill ] ] } }
    calls: { cache: { timeout: 20ms, fallback: value(null) }, db: { limit: pool(20) } }
  cache: { model: redis, params: { hitRatio: 90% } }
  db: { model: database, params: { cores: 8, service: exponential(4ms) } }
clients:
  users: { target: api, arrivals: poisson(1200/s), operations: { read: 100% } }
faults:
  - { at: 115s, crash: cache }
expect:
  - p99(users) < 100ms in every 10s
