# yaml-language-server: $schema=../foretell.schema.json
#
# A Kinesis shard accepts 1,000 records or 1 MB per second. Records of 2 KB are therefore limited to 500 per second, and four
# shards could take twice the 1,000 that arrive. But the partition key is the customer, and one customer sends 60 % of the
# records. Its shard also gets a quarter of the rest, so 600 + 100 - 500 = 200 records per second are throttled: 20 %.
# With 16 shards, 600 + 25 - 500 = 125 still are. The device as the partition key spreads the records evenly, but gives up the
# order of a customer's records.
#
# The limits are those of the Kinesis Data Streams Developer Guide, and were not measured. You cannot raise them, although
# Foretell suggests that as a remedy. The time of a write is an example.
#
#     foretell sweep scenarios/partitioning/kinesis-hot-shard.yaml
#
# EXPECTED: fail
name: A hot shard in Kinesis
question: Why does a Kinesis stream throttle writes at half of its capacity, and do more shards help?
duration: 15s
warmUp: 5s # the token buckets start full
nodes:
  # The endpoint chooses the shard, so that a producer's retry goes to the same shard.
  endpoint: { model: traffic/load-balancer, params: { upstream: shards, balance: hash } }
  shards:
    model: traffic/gateway
    count: 4
    params: { upstream: storage, limit: 500, retryAfterHeader: none }
  storage: { model: service, params: { kind: store, operations: [ wait 10ms ] } }
clients:
  producers:
    { target: endpoint, arrivals: poisson(1000/s), operations: { put: 100% }, keys: "hot(10000, 1, 60%)", history: false }
expect:
  - error-rate(producers) < 1%
sweep:
  stream:
    by customer, 4 shards: {}
    by customer, 16 shards: { nodes.shards.count: 16 }
    by device, 4 shards: { clients.producers.keys: uniform(10000) }
