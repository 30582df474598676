# yaml-language-server: $schema=../foretell.schema.json
#
# The new version fails 0.5 % of its requests, and the gate allows 0.1 %. But the canary is one node in twenty, and the gate
# sees about 54 of its requests. Most of the time none of them fails, and the version goes to all nodes. A gate needs several
# hundred requests to see this defect, from a larger canary, a longer bake time, or both.
#
#     foretell run scenarios/releases/small-canary.yaml
#     foretell sweep scenarios/releases/small-canary.yaml
#
# EXPECTED: fail
name: A canary that is too small
question: Does a canary of 5 % for one minute stop a version that fails 0.5 % of its requests?
duration: 150s
runs: 30
nodes:
  api:
    model: service
    count: 20
    params: { operations: [ compute 20ms ] }
    versions: { v2: { errors: 0.5% } }
    lifecycle: { start: 0s }
  prom:
    model: releases/monitoring
    params: { targets: api }
  deploy:
    model: releases/rollout
    params:
      group: api
      version: v2
      at: 10s
      strategy: canary
      stages: 5%
      bake: 1min
      monitoring: prom
      gate: error-rate < 0.1%
clients:
  users:
    target: api
    arrivals: poisson(24/s)
    operations: { request: 100% }
expect:
  - mean(deploy.rolled-back) > 70%
sweep:
  canary:
    25 % for 6 min: { nodes.deploy.params.stages: 25%, nodes.deploy.params.bake: 6min, duration: 7min }
    5 % for 1 min: {}
    25 % for 1 min: { nodes.deploy.params.stages: 25% }
    50 % for 3 min: { nodes.deploy.params.stages: 50%, nodes.deploy.params.bake: 3min, duration: 4min }
