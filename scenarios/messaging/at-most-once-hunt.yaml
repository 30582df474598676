# yaml-language-server: $schema=../foretell.schema.json
#
# The system is small and runs are short, for hunts: producers retry, the queue deduplicates, and it deletes each message before it sends it.
name: At most once, hunted
question: Does no consumer ever get a message twice?
duration: 3s
nodes:
  metrics:
    model: messaging/queue
    params: { consumers: workers, ack: auto, deduplicate: 1min, nodeTimeout: 1s, snapshotEvery: 10 }
    disk: { sync: 'uniform(0.2ms, 20ms)' }
  workers: { model: service, count: 2 }
network:
  latency: lognormal(p50=1ms, p99=8ms)
  loss: 2%
  duplicate: 1%
clients:
  app:
    count: 2
    target: metrics
    arrivals: poisson(25/s)
    operations: { publish: 100% }
    timeout: 150ms
    attempts: 6
    backoff: constant(50ms)
expect:
  - at-most-once(metrics)
hunt:
  vary:
    nodes.metrics.count: [1, 3]
    nodes.metrics.params.connectTo: [leader, any]
