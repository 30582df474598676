# yaml-language-server: $schema=../foretell.schema.json
#
# The workers are scaled to zero while their topic is idle. Records begin to arrive at 61 s, just after a poll of KEDA.
# The first one waits 29 s for the next poll, and then 10 s for a worker to start. A shorter polling interval removes
# most of that time, and keeping one worker removes all of it.
#
#     foretell run scenarios/scaling/from-zero.yaml
#     foretell sweep scenarios/scaling/from-zero.yaml
#
# EXPECTED: fail
name: Consumers that scale from zero
question: How long do the first records wait after the consumers were scaled to zero?
duration: 4min
nodes:
  kafka: { model: streaming/log, params: { partitions: 4 } }
  worker:
    model: streaming/consumer
    count: 0
    lifecycle: { start: 10s }
    params: { log: kafka, operations: [ wait 50ms ] }
  keda:
    model: scaling/autoscaler
    params: { like: keda@2.15, group: worker, max: 4, metric: backlog(worker), target: 50 per node }
clients:
  app: { target: kafka, from: 61s, arrivals: constant(2/s), operations: { publish: 100% }, history: false }
expect:
  - lag(worker) < 20s
sweep:
  remedy:
    none: {}
    poll every 5 s: { nodes.keda.params.pollingInterval: 5s }
    keep one worker: { nodes.keda.params.min: 1 }
