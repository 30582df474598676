# yaml-language-server: $schema=../foretell.schema.json
#
# The new version takes 190 ms in place of 110 ms. With the default buckets of Prometheus, both latencies lie between 100 ms and
# 250 ms, so both versions report a p99 of 249 ms, and the gate passes. The remedies are buckets around the usual latency, or a
# gate on the mean, which does not depend on buckets.
#
#     foretell run scenarios/releases/hidden-slowdown.yaml
#     foretell sweep scenarios/releases/hidden-slowdown.yaml
#
# EXPECTED: fail
name: A slower canary with the same reported p99
question: Does a gate on the p99 stop a version that is 73 % slower?
duration: 10min
nodes:
  api:
    model: service
    count: 10
    lifecycle: { start: 20s }
    params: { operations: [ "wait uniform(102ms, 118ms)" ] }
    versions: { v2: { slowdown: 1.73 } }
  prom:
    model: releases/monitoring
    params: { targets: api }
  deploy:
    model: releases/rollout
    params:
      group: api
      version: v2
      at: 150s
      strategy: canary
      stages: 10%
      bake: 2min
      monitoring: prom
      gate: p99 < 1.2 x baseline
clients:
  users:
    target: api
    arrivals: poisson(20/s)
    operations: { request: 100% }
expect:
  - p95(users) < 150ms
sweep:
  remedy:
    finer buckets: { nodes.prom.params.buckets: [ 100ms, 125ms, 150ms, 200ms, 250ms, 1s ] }
    none: {}
    gate on the mean: { nodes.deploy.params.gate: mean < 1.2 x baseline }
