# at-most-once(orders) fails. Found by
#   foretell hunt queue.yaml --seed 1 --runs 5500
# with seed 2; shrunk from 12 faults and 18 operations to 1 fault and 1 operation.
# This scenario changes shop.timeout from 1s to 500ms, billing.operations from [wait 20ms] to [compute
# exponential(1ms)].
#
# 1 of 1 message received twice: message 1 of key 0 was sent to billing/1 at 0.335333 s and again to
# billing/2 at 0.535333 s. The first time, billing/1 acknowledged it at 0.537088 s.
#
# Faults during the operation: partition isolate(orders/1) at 0s for 400ms (hit orders/1).
#
# digest 62389276d16c5770 with foretell 0.5.0
name: at-most-once(orders) in A queue
question: Does at-most-once(orders) hold?
duration: 560ms
continue: false
seed: "2"
runs: 1
nodes:
  orders:
    model: messaging/queue
    params:
      consumers: [ billing ]
      prefetch: 1
      visibilityTimeout: 200ms
  billing:
    model: service
    count: 2
clients:
  shop:
    target: orders
    arrivals: constant(3/s)
    operations: { publish: 100% }
    keys: uniform(1)
    timeout: 500ms
    maxOperations: 1
faults:
  - { at: 0s, for: 400ms, partition: isolate(orders/1) }
expect:
  - at-most-once(orders)
