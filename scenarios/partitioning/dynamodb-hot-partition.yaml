# yaml-language-server: $schema=../foretell.schema.json
#
# A DynamoDB partition accepts 1,000 writes of up to 1 KB per second, whatever the capacity of the table. At best, a hot item
# gets a partition of its own, which the limit per key stands for. One item receives 75 % of 2,000 writes per second, so
# 1,500 - 1,000 = 500 per second are throttled: 25 % of all writes. With write sharding, the application appends one of two
# suffixes to the key. Each part receives 750 writes per second, and none is throttled. A read must then fetch both parts.
#
# The limit is that of the DynamoDB Developer Guide, and was not measured. You cannot raise it, although Foretell
# suggests that as a remedy. The time of a write is an example.
#
#     foretell sweep scenarios/partitioning/dynamodb-hot-partition.yaml
#
# EXPECTED: fail
name: A hot partition in DynamoDB
question: How many writes does DynamoDB throttle if one item receives 1,500 per second?
duration: 8s
warmUp: 3s # the token bucket starts full
nodes:
  table:
    model: traffic/gateway
    params: { upstream: storage, limitPer: key, limit: 1000, divide: true, retryAfterHeader: none }
  storage: { model: service, params: { kind: store, operations: [ wait 5ms ] } }
clients:
  app: { target: table, arrivals: poisson(2000/s), operations: { put: 100% }, keys: "hot(1000, 1, 75%)", history: false }
expect:
  - error-rate(app) < 1%
sweep:
  key:
    one item: {}
    two suffixes: { clients.app.keys: "hot(1000, 2, 75%)" }
