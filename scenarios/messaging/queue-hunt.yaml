# yaml-language-server: $schema=../foretell.schema.json
#
# The broker is a topic with FIFO groups on one node. The system is small and runs are short, so that a hunt can try
# many seeds.
name: A queue, hunted
question: Does every subscriber get every confirmed message, in order and with repetitions flagged, under all faults?
duration: 3s
nodes:
  orders:
    model: messaging/queue
    params:
      subscribers: [billing, mail]
      prefetch: 3
      ordering: key
      deduplicate: 1min
      visibilityTimeout: 200ms
      heartbeatTimeout: 1s
      snapshotEvery: 40
    disk: { sync: 'uniform(0.2ms, 8ms)' }
  billing: { model: service, count: 2, params: { operations: [wait exponential(20ms), fail 10%] } }
  mail: { model: service }
network:
  latency: lognormal(p50=1ms, p99=8ms)
  duplicate: 1%
clients:
  shop:
    count: 2
    target: orders
    arrivals: poisson(25/s)
    operations: { publish: 100% }
    keys: uniform(3)
    timeout: 150ms
    attempts: 3
    until: 2.5s
expect:
  - at-least-once(orders)
  - in-order(orders)
  - duplicates-flagged(orders)
hunt:
  vary:
    nodes.orders.params.dispatch: [round-robin, rotation, random, single-active]
    nodes.orders.params.requeue: [in-place, front, back]
    nodes.orders.params.lateAck: [accept, ignore]
    nodes.orders.params.onDisconnect: [requeue, wait]
