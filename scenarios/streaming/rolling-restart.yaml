# yaml-language-server: $schema=../foretell.schema.json
#
# Six consumers are replaced one at a time. Each one that leaves or joins causes a rebalance. With an eager assignor (range
# or round-robin), every consumer gives up all its partitions and waits for the others, which learn of the rebalance with
# their next heartbeat. With cooperative-sticky, only the partitions that move are stopped.
#
# Static membership makes this restart much slower. A replacement has a new name, as in a Deployment, so the old member
# keeps its partitions until its session times out.
#
#     foretell sweep scenarios/streaming/rolling-restart.yaml
#     foretell run scenarios/streaming/rolling-restart.yaml --set nodes.billing.params.staticMembership=true
name: A rolling restart of consumers
question: How much does a rolling restart delay the records under each rebalance protocol?
duration: 80s
runs: 3
nodes:
  kafka: { model: streaming/log, params: { partitions: 12 } }
  billing:
    model: streaming/consumer
    count: 6
    lifecycle: { start: 10s }
    params: { log: kafka, assignor: cooperative-sticky, operations: [ wait 10ms ] }
    versions: { v2: {} }
  deploy:
    model: releases/rollout
    params: { group: billing, version: v2, at: 5s, maxSurge: 0, maxUnavailable: 1 }
clients:
  shop: { target: kafka, arrivals: poisson(40/s), operations: { publish: 100% }, keys: uniform(1000), history: false }
expect:
  - mean(billing.done) < 120ms
  - at-least-once(billing)
  - no-duplicates(billing)
sweep:
  protocol:
    range: { nodes.billing.params.assignor: range }
    round-robin: { nodes.billing.params.assignor: round-robin }
    cooperative-sticky: {}
