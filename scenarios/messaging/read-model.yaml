# yaml-language-server: $schema=../foretell.schema.json
#
# Writes go to the database; reads go to a copy that a poller and a queue update about 100 ms later. Users who read
# right after a write miss it, unless the copy compares their version with its own. Then it can wait, which makes those
# reads slow, or read from the database, which then carries part of the read load.
#
#     foretell sweep scenarios/messaging/read-model.yaml
name: A read model that lags
question: How do users read their own writes from a read model that lags, and at what price?
duration: 20s
runs: 3
nodes:
  api: { model: service, params: { operations: { write: [ call db ], read: [ call view ] } } }
  db: { model: messaging/database, params: { outbox: poll, pollEvery: 200ms, upstream: changes }, disk: { sync: 1ms } }
  changes: { model: messaging/queue, params: { consumers: view, prefetch: 20 } }
  view: { model: messaging/read-model, params: { upstream: db, whenBehind: wait } }
network: { latency: lognormal(p50=1ms, p99=5ms) }
clients:
  users:
    count: 10
    target: api
    arrivals: closed(think=exponential(100ms))
    operations: { write: 20%, read: 80% }
    keys: uniform(10)
expect:
  - at-least-once(view) from db
  - lag(view) < 500ms from db
observe:
  - read-your-writes(users)
  - monotonic-reads(users)
  - linearizable(users)
sweep:
  nodes.view.params.whenBehind: [ read-stale, wait, read-database ]
