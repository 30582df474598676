# yaml-language-server: $schema=../foretell.schema.json
#
# The new version leaks 256 KiB per request. A pod receives 2 requests/s, so it leaks 30 MiB/min, and fills the 312 MiB between
# its base and its limit in 10.4 minutes. Until then it answers every request, so a gate on errors passes after three minutes.
# The other nine pods then start together, and so they run out of memory together.
#
# After three minutes the canary uses about 290 MiB, and the old version 200 MiB. A gate that compares the two stops the release.
# A gate on restarts works too, but only if the bake time outlasts the leak, and the canary is then killed once.
#
#     foretell run scenarios/releases/memory-leak.yaml
#     foretell sweep scenarios/releases/memory-leak.yaml
#
# EXPECTED: fail
name: A memory leak in a canary release
question: Does the canary catch a leak?
duration: 18min
nodes:
  api:
    model: service
    count: 10
    resources: { limits: { memory: 512Mi } }
    runtime: { memory: { base: 200Mi } }
    lifecycle: { start: 20s }
    params: { operations: [ "compute uniform(10ms, 30ms)" ] }
    versions: { v2: { leak: 256Ki/request } }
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
  - availability(users) > 99.9%
sweep:
  gate:
    memory: { nodes.deploy.params.gate: [ error-rate < 1%, memory < 1.2 x baseline ] }
    errors: {}
    restarts, for 12 min: { nodes.deploy.params.gate: [ error-rate < 1%, restarts < 1 ], nodes.deploy.params.bake: 12min }
