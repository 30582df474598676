# yaml-language-server: $schema=../foretell.schema.json
#
# A pod that is being removed refuses requests at once, but the balancer learns of that three seconds later. Every release
# therefore drops requests, although both versions are sound and no capacity is missing. The remedy is a `preStop` delay that is
# longer than the time that the balancer needs.
#
#     foretell run scenarios/releases/early-stop.yaml
#     foretell sweep scenarios/releases/early-stop.yaml
#
# EXPECTED: fail
name: Pods stop before the balancer knows
question: Why does every release drop a few requests?
duration: 3min
nodes:
  api:
    model: service
    count: 6
    lifecycle: { start: 15s, discovery: 3s, preStop: 0s }
    params: { operations: [ "compute uniform(10ms, 30ms)" ] }
    versions: { v2: {} }
  deploy:
    model: releases/rollout
    params: { like: kubernetes@1.34, group: api, version: v2, at: 30s, maxSurge: 1, maxUnavailable: 0 }
clients:
  users:
    target: api
    arrivals: poisson(40/s)
    operations: { request: 100% }
expect:
  - availability(users) > 99.9%
sweep:
  remedy:
    preStop of 5 s: { nodes.api.lifecycle.preStop: 5s }
    none: {}
    preStop of 2 s: { nodes.api.lifecycle.preStop: 2s }
    preStop of 10 s: { nodes.api.lifecycle.preStop: 10s }
