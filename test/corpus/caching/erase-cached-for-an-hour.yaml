# Command: run
# Answer: FAIL
# Because: A delete does not invalidate the cache, whose entries last an hour. A deleted record is served for up to an hour.
question: Is a deleted profile gone within a minute?
operations: { delete: write }
nodes:
  api:
    model: service
    params:
      operations:
        read: [ call cache, if missing: [ call db, call cache.fill ] ]
        write: [ call db ]
  cache: { model: redis, params: { capacity: 10k, ttl: 1h } }
  db: { model: postgres }
clients:
  users: { target: api, arrivals: poisson(50/s), operations: { read: 90%, write: 9%, delete: 1% }, keys: uniform(1000) }
expect:
  - erasure(users) < 1min
