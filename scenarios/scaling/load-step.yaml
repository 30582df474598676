# yaml-language-server: $schema=../foretell.schema.json
#
# The load rises fivefold at once, and a new pod takes a minute to start. The two pods cannot use more than their cores, so
# the autoscaler sees 100 % CPU, and only doubles the group. It doubles again when those pods are ready. No setting of the
# autoscaler makes a pod start sooner: the remedies are spare capacity, or a schedule if the time of the step is known.
# A faster start shortens the shortage, but does not prevent it.
#
#     foretell run scenarios/scaling/load-step.yaml
#     foretell sweep scenarios/scaling/load-step.yaml
#
# EXPECTED: fail
name: A step in load against a slow start
question: Does the autoscaler keep up if the load rises fivefold and a pod takes a minute to start?
duration: 8min
nodes:
  api:
    model: service
    count: 2
    lifecycle: { start: 60s, warmUp: 20s, slowdown: 1.5 }
    params: { cores: 1, threads: 4, queueLimit: 30, operations: [ "compute uniform(50ms, 150ms)" ] }
  hpa:
    model: scaling/autoscaler
    params: { like: kubernetes@1.34, group: api, min: 2, max: 20, target: 50% }
clients:
  users:
    target: api
    arrivals: profile(0s 8/s, 120s 8/s, 120s 40/s)
    operations: { request: 100% }
expect:
  - p99(users) < 1s
  - availability(users) > 99%
sweep:
  remedy:
    spare capacity: { nodes.api.count: 7, nodes.hpa.params.min: 7 }
    none: {}
    start in 10 s: { nodes.api.lifecycle.start: 10s }
    schedule: { nodes.hpa.params.schedule: [ { at: 15s, min: 7 } ] }
