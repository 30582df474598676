# Command: size --vary nodes.db.count=2..10
# Answer: 5
# Because: 3300/s x 4 ms = 13.2 cores of reads need four four-core replicas (83 %), plus the primary.
question: How many Postgres nodes does the catalogue need if all reads go to replicas?
nodes:
  api:
    model: service
    count: 4
    params:
      cores: 4
      operations:
        browse: [ compute 1ms, call db.read ]
        edit: [ compute 1ms, call db.write ]
    calls:
      db: { limit: pool(20), balance: read-replicas }
  db: { model: postgres, count: 3, params: { cores: 4, service: { read: exponential(4ms), write: 5ms } } }
clients:
  shoppers: { target: api, arrivals: poisson(3300/s), operations: { browse: 100% }, keys: uniform(500k) }
  merchants: { target: api, arrivals: poisson(20/s), operations: { edit: 100% }, keys: uniform(500k) }
expect:
  - p99(shoppers) < 150ms
