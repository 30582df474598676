# Command: size --vary nodes.cache.params.ttl=1s..20s
# Answer: 4700..5300
# Because: Without invalidation a copy filled just before a delete lives one TTL, so 5s at most.
# Corrected: the answer was written in seconds, and is now in milliseconds.
operations: { delete: write }
nodes:
  api:
    model: service
    params:
      operations:
        read: [ call cache, if missing: [ call db, call cache.fill ] ]
        write: [ call db ]
        delete: [ call db.write ]
  cache: { model: redis, params: { capacity: 1000, ttl: 10s } }
  db: { model: database }
clients:
  users: { target: api, arrivals: poisson(30/s), keys: uniform(50), operations: { read: 70%, write: 20%, delete: 10% } }
expect:
  - erasure(users) < 5s
