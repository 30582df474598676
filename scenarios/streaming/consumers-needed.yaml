# yaml-language-server: $schema=../foretell.schema.json
#
# A consumer processes 10 records per second, and 36 arrive, so four consumers seem to be enough. But consumers get whole
# partitions. With 12 partitions, four or five consumers leave some with three, which is 90 % of what they can do if the
# keys spread evenly. They do not, so it takes six. With 4 partitions, no number of consumers is enough.
#
#     foretell run scenarios/streaming/consumers-needed.yaml
#     foretell sweep scenarios/streaming/consumers-needed.yaml
#     foretell size scenarios/streaming/consumers-needed.yaml nodes.billing.count
name: Partitions and consumers for a lag below 10 s
question: How many partitions and consumers keep the lag below 10 s?
duration: 2min
nodes:
  kafka: { model: streaming/log, params: { partitions: 12 } }
  billing:
    model: streaming/consumer
    count: 6
    params: { log: kafka, operations: [ wait 100ms ] }
network: { latency: 1ms }
clients:
  shop: { target: kafka, arrivals: poisson(36/s), operations: { publish: 100% }, keys: uniform(50), history: false }
expect:
  - lag(billing) < 10s
sweep:
  design:
    12 partitions and 6 consumers: {}
    12 partitions and 4 consumers: { nodes.billing.count: 4 }
    12 partitions and 5 consumers: { nodes.billing.count: 5 }
    4 partitions and 8 consumers: { nodes.kafka.params.partitions: 4, nodes.billing.count: 8 }
    12 partitions and 12 consumers: { nodes.billing.count: 12 }
