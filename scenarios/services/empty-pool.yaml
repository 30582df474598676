# yaml-language-server: $schema=../foretell.schema.json
#
# Each of two servers has five connections to the database. A query holds one for 25 ms, including a 20 ms round trip to
# another zone. By Little's law ten connections carry at most 400 queries per second. At 440 per second requests
# queue for a connection, while the cores of the service and of the database are mostly idle. More cores for the database
# change nothing; a larger pool or a database nearby does.
#
#     foretell run scenarios/services/empty-pool.yaml
#     foretell sweep scenarios/services/empty-pool.yaml
#
# EXPECTED: fail
name: An empty connection pool
question: Why are requests slow at the peak, although the service and the database are healthy?
duration: 40s
nodes:
  api:
    model: service
    count: 2
    params: { cores: 4, operations: [ compute 2ms, call db ] }
    calls:
      db: { limit: "pool(5, queueTimeout=500ms)" }
  db: { model: service, params: { kind: store, cores: 16, operations: [ compute exponential(5ms) ] } }
network:
  latency: 0.5ms
  links: [ { from: api, to: db, both: true, latency: 10ms } ]
clients:
  users:
    target: api
    arrivals: profile(0s 150/s, 10s 150/s, 15s 440/s, 25s 440/s, 30s 150/s)
    operations: { read: 100% }
expect:
  - p99(users) < 100ms
sweep:
  change:
    twice the pool: { nodes.api.calls.db.limit: "pool(10, queueTimeout=500ms)" }
    none: {}
    twice the cores: { nodes.db.params.cores: 32 }
    database nearby: { network.links: [] }
