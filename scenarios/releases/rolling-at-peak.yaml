# yaml-language-server: $schema=../foretell.schema.json
#
# The new version is sound, but the service is at 85 % of its capacity. By default, a Deployment stops a quarter of the pods at
# once, and their replacements take 40 seconds to start. The six pods that remain cannot serve the load. The remedies are to stop
# no pod before another is ready, or to release at a quieter time.
#
#     foretell run scenarios/releases/rolling-at-peak.yaml
#     foretell sweep scenarios/releases/rolling-at-peak.yaml
#
# EXPECTED: fail
name: A rolling update at peak load
question: Can we release at peak load with the default settings of a Deployment?
duration: 4min
nodes:
  api:
    model: service
    count: 8
    lifecycle: { start: 40s }
    params: { threads: 1, queueLimit: 15, operations: [ "compute uniform(100ms, 200ms)" ] }
    versions: { v2: {} }
  deploy:
    model: releases/rollout
    params: { like: kubernetes@1.34, group: api, version: v2, at: 1min }
clients:
  users:
    target: api
    arrivals: poisson(45/s)
    operations: { request: 100% }
    timeout: 5s
expect:
  - p99(users) < 1.5s
  - availability(users) > 99.5%
sweep:
  remedy:
    no pod unavailable: { nodes.deploy.params.maxUnavailable: 0 }
    none: {}
    half the load: { clients.users.arrivals: poisson(22/s) }
