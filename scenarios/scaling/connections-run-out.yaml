# yaml-language-server: $schema=../foretell.schema.json
#
# Each pod has a pool of ten connections, and keeps those that it has opened. The database accepts 100. As the load
# rises, the autoscaler adds pods, and the idle connections of the old pods leave none for the new ones. The database
# is mostly idle, so more cores change nothing. Pools of four fit into the limit even at 25 pods. An ideal pooler, for
# which `queueLimit` stands, works with any number of pods. The model `databases/pooler` has the limits of a real one.
#
#     foretell run scenarios/scaling/connections-run-out.yaml
#     foretell sweep scenarios/scaling/connections-run-out.yaml
#
# EXPECTED: fail
name: Scaling out until the database runs out of connections
question: Can the service scale out for the peak, although each pod has its own connection pool?
duration: 6min
nodes:
  api:
    model: service
    count: 4
    lifecycle: { start: 10s }
    params: { cores: 1, operations: [ compute exponential(100ms), parallel: [ call db, call db, call db, call db ] ] }
    calls:
      db: { limit: pool(10) }
  db: { model: database, params: { cores: 16, service: exponential(25ms), maxConnections: 100 } }
  autoscaler: { model: scaling/autoscaler, params: { group: api, min: 4, max: 25, target: 30% } }
clients:
  users:
    target: api
    arrivals: profile(0s 12/s, 1min 12/s, 5min 60/s)
    operations: { read: 100% }
    timeout: 3s
expect:
  - availability(users) > 99.9%
sweep:
  change:
    pools that fit: { nodes.api.calls.db.limit: pool(4) }
    none: {}
    twice the cores: { nodes.db.params.cores: 32 }
    a pooler: { nodes.db.params.queueLimit: 1000 }
