# yaml-language-server: $schema=../foretell.schema.json
#
# The new version leaks. After five minutes a process begins to fail requests, and ten minutes later it fails a fifth of them.
# The canary bakes for three minutes, so it passes, and nothing watches the release once it is complete. Only a bake time that
# outlasts the onset of the defect stops it. Frequent checks then keep the damage small.
#
#     foretell run scenarios/releases/late-leak.yaml
#     foretell sweep scenarios/releases/late-leak.yaml
#
# EXPECTED: fail
name: A leak that appears after the bake time
question: Does a bake time of three minutes protect us from a leak?
duration: 20min
nodes:
  api:
    model: service
    count: 10
    lifecycle: { start: 20s }
    params: { operations: [ "compute uniform(10ms, 30ms)" ] }
    versions: { v2: { errors: 20%, after: 5min, rampUp: 10min } }
  prom:
    model: releases/monitoring
    params: { targets: api }
  deploy:
    model: releases/rollout
    params:
      group: api
      version: v2
      at: 1min
      strategy: canary
      stages: 10%
      bake: 3min
      monitoring: prom
      gate: error-rate < 1%
clients:
  users:
    target: api
    arrivals: poisson(20/s)
    operations: { request: 100% }
expect:
  - availability(users) > 99.5%
sweep:
  remedy:
    bake for 10 min: { nodes.deploy.params.bake: 10min }
    none: {}
    check each minute for 15 min: { nodes.deploy.params.bake: 15min, nodes.deploy.params.gateInterval: 1min }
