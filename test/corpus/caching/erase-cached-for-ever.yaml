# Command: run
# Answer: FAIL
# Because: Nothing invalidates the cache, and its entries never expire. A deleted profile is served for ever.
question: Is a deleted profile gone within a minute?
operations: { delete: write }
nodes:
  api:
    model: service
    params:
      operations:
        read: [ call cache, if missing: [ call db, call cache.fill ] ]
        write: [ call db ]
  cache: { model: redis, params: { capacity: 10k } }
  db: { model: postgres }
clients:
  users: { target: api, arrivals: poisson(20/s), operations: { read: 90%, write: 9%, delete: 1% }, keys: uniform(1000) }
expect:
  - erasure(users) < 1min
