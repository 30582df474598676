# yaml-language-server: $schema=../foretell.schema.json
#
# One message crashes every worker that processes it. Without a delivery limit, it always returns to the front of the
# queue, and the workers keep restarting. With a prefetch of 10, each crash also counts as a failed delivery of the
# other prefetched messages. If there is a delivery limit but no dead-letter queue, those messages are then discarded
# too.
#
#     foretell sweep scenarios/messaging/poison-message.yaml
name: One poison message
question: What does one message that kills its consumer do to all the others?
duration: 30s
nodes:
  orders:
    model: messaging/queue
    params: { like: rabbitmq-quorum, consumers: billing, prefetch: 1, maxDeliveries: 3, deadLetters: parked }
  parked: { model: messaging/queue }
  billing:
    model: service
    count: 2
    params:
      threads: 1
      operations: { poison: [compute 400ms, crash for 2s], other: [compute exponential(20ms)] }
network: { latency: 0.5ms }
clients:
  shop: { target: orders, arrivals: poisson(40/s), operations: { order: 100% } }
  bug: { target: orders, arrivals: 'trace([5s])', operations: { poison: 100% } }
expect:
  - at-least-once(orders)
  - lag(billing) < 8s unless dropped
report: [dashboard, deliveries]
sweep:
  design:
    3 deliveries, then parked: {}
    no limit: { nodes.orders.params.maxDeliveries: unlimited }
    prefetch 10, no dead letters: { nodes.orders.params.prefetch: 10, nodes.orders.params.deadLetters: [] }
    1 delivery, then parked: { nodes.orders.params.maxDeliveries: 1 }
