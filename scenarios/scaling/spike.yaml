# yaml-language-server: $schema=../foretell.schema.json
#
# A spike lasts 15 seconds, and the pods absorb it, because they have no CPU limit. A Kubernetes autoscaler without
# `behavior` follows its largest recommendation of the last five minutes, even upwards. It therefore keeps doubling the
# group after the spike has ended. Even an empty `behavior` selects another algorithm, which stops with the spike. With a
# stabilisation window for scaling up, the autoscaler ignores the spike.
#
#     foretell run scenarios/scaling/spike.yaml
#     foretell sweep scenarios/scaling/spike.yaml
#
# EXPECTED: fail
name: A short spike keeps the autoscaler climbing
question: How many pods does a spike of 15 seconds leave behind?
duration: 8min
nodes:
  api:
    model: service
    count: 2
    resources: { requests: { cpu: 1 } }
    lifecycle: { start: 30s }
    params: { operations: [ "compute uniform(50ms, 150ms)" ] }
  hpa:
    model: scaling/autoscaler
    params: { like: kubernetes@1.34, group: api, min: 2, max: 60, target: 50% }
clients:
  users:
    target: api
    arrivals: profile(0s 7/s, 56s 7/s, 56s 200/s, 71s 200/s, 71s 7/s)
    operations: { request: 100% }
expect:
  - nodes(api) <= 12
  - p99(users) < 500ms
sweep:
  behavior:
    empty: { nodes.hpa.params.behavior: {} }
    absent: {}
    window of a minute: { nodes.hpa.params.behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } }
