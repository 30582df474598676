# yaml-language-server: $schema=../foretell.schema.json
#
# A configuration makes every request fail. It needs no restart, so it reaches all nodes within seconds, and the service is down
# until the gate notices and the old configuration has arrived. In stages, the same mistake is noticed as soon, but it affects
# only the first stage.
#
#     foretell run scenarios/releases/bad-config.yaml
#     foretell sweep scenarios/releases/bad-config.yaml
#
# EXPECTED: fail
name: A bad configuration, everywhere at once
question: How many requests does a bad configuration cost if it is pushed to all nodes at once?
duration: 5min
nodes:
  api:
    model: service
    count: 20
    params: { operations: [ "compute uniform(10ms, 30ms)" ] }
    versions: { v2: { errors: 100% } }
  prom:
    model: releases/monitoring
    params: { targets: api }
  push:
    model: releases/rollout
    params:
      group: api
      version: v2
      at: 1min
      strategy: config
      propagation: uniform(1s, 15s)
      bake: 2min
      gateInterval: 1min
      monitoring: prom
      gate: error-rate < 1%
clients:
  users:
    target: api
    arrivals: poisson(40/s)
    operations: { request: 100% }
expect:
  - max(push.failed-requests) < 500
sweep:
  stages:
    5 % first: { nodes.push.params.stages: [ 5%, 25% ] }
    all at once: {}
    10 % first: { nodes.push.params.stages: [ 10%, 50% ] }
