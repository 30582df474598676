# yaml-language-server: $schema=../foretell.schema.json
#
# Each instance of a function has its own pool, and keeps a connection for 10 s after its last query. An invocation takes
# 1 s, of which the query takes 10 ms. A burst of 60 requests per second therefore needs at least 60 instances, and as
# many connections, but the database has 40 for this application. Only 60 × 10 ms = 0.6 of them are busy on average. A
# pooler accepts the connections of all instances, and serves them with at most 10 of the database's.
#
#     foretell run scenarios/databases/functions-and-pooler.yaml
#     foretell sweep scenarios/databases/functions-and-pooler.yaml
#
# EXPECTED: fail
name: A burst of functions exhausts the connections of a database
question: Can functions query the database directly during a burst, or do they need a pooler?
duration: 30s
warmUp: 0s
nodes:
  function: { model: scaling/function, params: { upstream: instances, maxConcurrency: 150 } }
  instances:
    model: service
    count: 0
    lifecycle: { start: 300ms }
    params: { operations: [ wait 990ms, call db ] }
    calls:
      db: { like: pg@8 }
  db: { model: database, params: { service: 10ms, maxConnections: 40 } }
clients:
  users:
    target: function
    arrivals: profile(0s 5/s, 10s 5/s, 11s 60/s, 20s 60/s, 21s 5/s)
    operations: { read: 100% }
    timeout: 5s
expect:
  - availability(users) > 99%
sweep:
  change:
    none: {}
    a pooler:
      nodes.pooler:
        model: databases/pooler
        params: { like: pgbouncer@1.18, upstream: db, poolSize: 10, maxConnections: 1000 }
      nodes.instances.params.operations: [ wait 990ms, call pooler ]
      nodes.instances.calls: { pooler: { like: pg@8 } }
