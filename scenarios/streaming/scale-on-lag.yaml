# yaml-language-server: $schema=../foretell.schema.json
#
# One consumer processes 5 records per second, and 30 arrive. The autoscaler adds consumers while the backlog grows. But a
# partition has only one consumer, so four partitions limit the group to 20 records per second. The other consumers get
# no partition, and stay idle. More partitions remove the limit.
#
#     foretell run scenarios/streaming/scale-on-lag.yaml
#     foretell run scenarios/streaming/scale-on-lag.yaml --set nodes.kafka.params.partitions=12
#
# EXPECTED: fail
name: Scaling beyond the number of partitions
question: Does the lag fall if the autoscaler adds more consumers than there are partitions?
duration: 3min
warmUp: 90s
nodes:
  kafka: { model: streaming/log, params: { partitions: 4 } }
  billing:
    model: streaming/consumer
    count: 4
    lifecycle: { start: 5s }
    params: { log: kafka, assignor: cooperative-sticky, maxPollRecords: 10, operations: [ wait 200ms ] }
  hpa:
    model: scaling/autoscaler
    params: { like: kubernetes@1.34, group: billing, min: 4, max: 12, metric: backlog(billing), target: 20 per node }
clients:
  shop: { target: kafka, arrivals: poisson(30/s), operations: { publish: 100% }, history: false }
expect:
  - p99(billing.done) < 10s
