# yaml-language-server: $schema=../foretell.schema.json
#
# Sixty users each wait for a response before they send their next request. When the payment provider becomes slow, they
# send fewer requests, and the CPU usage of the pods falls. Five minutes later the autoscaler removes pods. But every
# request now holds a thread for two seconds, so the remaining pods run out of threads, and latency rises further.
# A second metric, the number of requests in each pod, prevents that. So does a higher minimum.
#
#     foretell run scenarios/scaling/slow-dependency.yaml
#     foretell sweep scenarios/scaling/slow-dependency.yaml
#
# EXPECTED: fail
name: A slow dependency makes the autoscaler scale in
question: What does an autoscaler that watches CPU do when a dependency becomes slow?
duration: 10min
nodes:
  api:
    model: service
    count: 6
    lifecycle: { start: 20s }
    params: { cores: 1, threads: 10, operations: [ compute 50ms, call payments ] }
    calls: { payments: { timeout: 10s } }
  payments: { model: service, params: { operations: [ "wait uniform(40ms, 60ms)" ] } }
  hpa:
    model: scaling/autoscaler
    params: { like: kubernetes@1.34, group: api, min: 2, max: 20, metric: cpu(api), target: 50% }
clients:
  users:
    target: api
    count: 60
    arrivals: closed(think=exponential(1s))
    operations: { pay: 100% }
    timeout: 30s
faults:
  - { at: 1min, for: 8min, slow: payments, by: 40 }
expect:
  - p99(users) < 4s in every 1min
sweep:
  remedy:
    also scale on concurrency: { nodes.hpa.params.metric: [ cpu(api), concurrency(api) ], nodes.hpa.params.target: [ 50%, 7 ] }
    none: {}
    at least 6 pods: { nodes.hpa.params.min: 6 }
