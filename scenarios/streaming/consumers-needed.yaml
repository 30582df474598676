# yaml-language-server: $schema=../foretell.schema.json
#
# A consumer processes 10 records per second, and 36 arrive, so four consumers seem to be enough. But consumers get whole
# partitions, and 50 keys do not spread evenly over them. With 12 partitions, it takes six consumers. With 4 partitions, no
# number of consumers is enough, because the fullest partition alone is too much for one.
#
#     foretell run scenarios/streaming/consumers-needed.yaml
#     foretell sweep scenarios/streaming/consumers-needed.yaml
#     foretell size scenarios/streaming/consumers-needed.yaml --vary nodes.billing.count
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
    12 partitions, 6 consumers: {}
    12 partitions, 4 consumers: { nodes.billing.count: 4 }
    12 partitions, 5 consumers: { nodes.billing.count: 5 }
    4 partitions, 8 consumers: { nodes.kafka.params.partitions: 4, nodes.billing.count: 8 }
    12 partitions, 12 consumers: { nodes.billing.count: 12 }
