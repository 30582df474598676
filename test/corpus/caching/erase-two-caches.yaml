# Command: run
# Answer: FAIL
# Because: Nothing is invalidated. The near cache can copy an entry just before it expires in the far one: up to 20 + 8 = 28 s.
question: Do two caches that only expire erase a record within 22 s?
operations: { delete: write }
nodes:
  api:
    model: service
    params:
      operations:
        read: [ call near, if missing: [ call far, if missing: [ call db, call far.fill ], call near.fill ] ]
        write: [ call db ]
  near: { model: redis, params: { capacity: 10k, ttl: 8s } }
  far: { model: redis, params: { capacity: 10k, ttl: 20s } }
  db: { model: postgres }
clients:
  users: { target: api, arrivals: poisson(50/s), operations: { read: 70%, write: 20%, delete: 10% }, keys: uniform(100) }
expect:
  - erasure(users) < 22s
