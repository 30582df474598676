# yaml-language-server: $schema=../foretell.schema.json
#
# Two connections serve 2 / 0.1 s = 20 queries per second, and 40 arrive. If the oldest waiter is served first, it has
# nearly reached its deadline, so the database works for callers that then give up. Go's database/sql serves a random
# waiter, which usually has enough time left.
#
#     foretell sweep scenarios/databases/waiter-order.yaml
name: The order of waiters in an overloaded pool
question: How many queries still succeed at twice the capacity of a pool?
duration: 30s
warmUp: 0s
nodes:
  api:
    model: service
    params: { operations: [ call db ] }
    calls:
      db: { like: go-sql@1.26, limit: pool(2), deadline: 1s }
  db: { model: database, params: { cores: unlimited, service: 100ms } }
clients:
  users: { target: api, arrivals: constant(40/s), operations: { read: 100% }, timeout: 2s }
expect:
  - availability(users) > 40%
sweep:
  change:
    oldest first: { nodes.api.calls.db.limit: "pool(2, order=fifo)" }
    random: {}
    newest first: { nodes.api.calls.db.limit: "pool(2, order=lifo)" }
