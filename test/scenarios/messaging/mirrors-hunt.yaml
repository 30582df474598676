# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# Mirrors do not use a quorum, so they tolerate only one node that crashes, pauses or is cut off. The workers are slower
# than the publishers, so that every fault occurs during a backlog. Because of this backlog, a plain run is
# not continued. The system is small and runs are short, so that a hunt can try many seeds.
name: A mirrored queue, hunted
question: Do mirrors with pause-minority keep every confirmed message through a fault?
duration: 3s
continue: false
nodes:
  orders:
    model: messaging/queue
    count: 3
    params: { consumers: workers, replication: mirrors, nodeTimeout: 400ms, snapshotEvery: 30 }
    disk: { sync: 'uniform(0.2ms, 8ms)' }
  workers: { model: service, params: { operations: wait exponential(50ms) } }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  shop:
    count: 2
    target: orders
    arrivals: poisson(25/s)
    operations: { publish: 100% }
    timeout: 500ms
expect:
  - at-least-once(orders)
hunt:
  faults: 1
  targets: [orders]
  network: as-is
