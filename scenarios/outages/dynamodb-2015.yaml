# yaml-language-server: $schema=../foretell.schema.json
#
# https://aws.amazon.com/message/5467D2/. The scenario shows the mechanism and does not reproduce the numbers.
#
# From the source: storage servers periodically fetch their membership data from a metadata service. This data had grown until a
# fetch took almost as long as the timeout. A server that times out retries and stops serving. After a brief network disruption,
# retries kept the metadata service overloaded, and healthy servers dropped out too. The fix was more capacity, less frequent
# requests and a longer timeout.
#
# Assumed: all numbers, at a much smaller scale. A server's membership is a cache entry, without which it cannot answer.
#
# Each of the 40 servers renews its membership about every 20 s. The metadata service thus receives 2 requests/s, and can serve
# 4/s. A server that retries sends a request every 2 s. The servers that were cut off therefore send up to 10/s, and all other
# renewals time out too. With the fix, the service can serve 8/s, and receives only 5/s even if all 40 servers retry.
#
#     foretell sweep scenarios/outages/dynamodb-2015.yaml
# EXPECTED: fail
name: 'DynamoDB 2015: membership requests and retries'
question: Do the storage servers recover after half of them are cut off from the metadata service for 20 s?
duration: 200s
warmUp: 20s
nodes:
  storage:
    model: caching/cache
    count: 40
    params: { upstream: metadata, partitioner: none, stampede: single-flight, ttl: 30s, jitter: 30%, refreshAhead: 6s }
    calls: { metadata: { timeout: 2s, attempts: unlimited } }
  metadata: { model: service, params: { kind: store, cores: 4, operations: [ "compute uniform(0.9s, 1.1s)" ] } }
clients:
  customers: { target: storage, balance: random, arrivals: poisson(50/s), keys: uniform(1), timeout: 1s }
faults:
  - { at: 50s, for: 20s, partition: "split(random(storage, 50%), metadata)" }
expect:
  - recovers(customers) within 1min
sweep:
  design:
    as it was: {}
    more capacity, longer timers:
      nodes.metadata.params.cores: 8
      nodes.storage.params.ttl: 60s
      nodes.storage.params.refreshAhead: 12s
      nodes.storage.calls.metadata.timeout: 8s
