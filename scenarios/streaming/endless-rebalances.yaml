# yaml-language-server: $schema=../foretell.schema.json
#
# The consumers are down for two minutes, so their next batches are full. A batch of 100 records takes 40 s, which is
# longer than maxPollInterval. The consumer is removed from the group, its commit is refused, and the next owner of the
# partition starts the same batch again. The group never catches up. A smaller batch or a longer interval ends the cycle.
#
#     foretell run scenarios/streaming/endless-rebalances.yaml
#     foretell sweep scenarios/streaming/endless-rebalances.yaml
#
# EXPECTED: fail
name: A slow handler causes endless rebalances
question: Do consumers with a slow handler catch up after an outage?
duration: 10min
nodes:
  kafka: { model: streaming/log, params: { partitions: 2 } }
  billing:
    model: streaming/consumer
    count: 2
    params: { log: kafka, maxPollRecords: 100, maxPollInterval: 30s, operations: [ wait 400ms ] }
network: { latency: 1ms }
clients:
  shop: { target: kafka, arrivals: poisson(2/s), operations: { publish: 100% }, history: false }
faults:
  - { at: 20s, for: 2min, crash: billing }
expect:
  - lag(billing) < 10s within 5min
  - max(billing.rebalances) < 3
sweep:
  remedy:
    batches of 50: { nodes.billing.params.maxPollRecords: 50 }
    none: {}
    an interval of 1 min: { nodes.billing.params.maxPollInterval: 1min }
