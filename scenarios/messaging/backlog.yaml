# yaml-language-server: $schema=../foretell.schema.json
#
# Four workers can process 50 messages per second, and 40 arrive. An outage of one minute leaves 2,400 messages. The spare
# capacity of 10 per second drains them in four minutes. With a fifth worker it takes less than two.
#
#     foretell run scenarios/messaging/backlog.yaml
#     foretell run scenarios/messaging/backlog.yaml --set nodes.billing.count=5
name: A backlog after an outage
question: How long do the workers need to catch up after one minute of downtime?
duration: 7min
nodes:
  orders: { model: messaging/queue, params: { consumers: billing, prefetch: 2 } }
  billing: { model: service, count: 4, params: { threads: 1, operations: [ compute exponential(80ms) ] } }
network: { latency: 1ms }
clients:
  shop: { target: orders, arrivals: poisson(40/s), operations: { publish: 100% }, history: false }
faults:
  - { at: 20s, for: 1min, crash: billing }
expect:
  - at-least-once(orders)
  - lag(billing) < 5s within 5min
report: [ dashboard ]
