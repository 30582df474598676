# yaml-language-server: $schema=../foretell.schema.json
#
# The version fails 5 % of its requests, and is released at night. During its bake time, the gate sees about 11 responses
# of the canary. With the probability 0.95^11 = 57 %, none of them is an error, and the gate passes the version. A gate
# that requires 100 responses waits until it has seen them, and then almost always stops the release.
#
#     foretell run scenarios/releases/quiet-canary.yaml
#     foretell sweep scenarios/releases/quiet-canary.yaml
#
# EXPECTED: fail
name: A canary with little traffic
question: Does the gate stop a bad version when the canary gets few requests?
duration: 9min
runs: 40
nodes:
  api:
    model: service
    count: 4
    params: { operations: [ compute 20ms ] }
    versions: { v2: { errors: 5% } }
    lifecycle: { start: 0s }
  prom: { model: releases/monitoring, params: { targets: api } }
  deploy:
    model: releases/rollout
    params: { group: api, version: v2, at: 10s, strategy: canary, stages: 25%, bake: 1min, monitoring: prom, gate: error-rate < 1% }
clients:
  users: { target: api, arrivals: constant(1/s), history: false }
expect:
  - mean(deploy.rolled-back) > 80%
sweep:
  gate:
    errors only: {}
    at least 100 requests: { nodes.deploy.params.gate: [ error-rate < 1%, requests >= 100 ] }
