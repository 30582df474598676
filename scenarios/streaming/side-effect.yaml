# yaml-language-server: $schema=../foretell.schema.json
#
# For each order, billing charges a card and publishes an invoice in a transaction. It crashes 30 ms after an order
# has arrived, when the card is charged (10 ms) but the transaction is still open (60 ms). The invoice is aborted, and the
# order is processed again. A transaction cannot undo a call to another system, so one card of 19 is charged twice.
# Only the provider can prevent that, with `idempotencyKeyTtl`. Without the call, no order has an effect twice.
#
#     foretell run scenarios/streaming/side-effect.yaml
#     foretell hunt scenarios/streaming/side-effect.yaml --set 'faults=[]'
#     foretell run scenarios/streaming/side-effect.yaml --set 'nodes.billing.params.operations=[ call kafka.invoices, wait 50ms ]'
#
# EXPECTED: fail
name: A side effect outside the transaction
question: Does a transaction prevent a card from being charged twice?
duration: 4s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 1, invoices: 1 }, linger: 0ms, flushInterval: 0s } }
  billing:
    model: streaming/consumer
    params:
      log: kafka
      commitOffsets: in-transaction
      sessionTimeout: 300ms
      heartbeat: 100ms
      operations: [ call cards.charge, call kafka.invoices, wait 50ms ]
  cards: { model: service, params: { operations: [ wait 10ms ] } }
network: { latency: 1ms }
clients:
  shop: { target: kafka, arrivals: constant(10/s), until: 2s, operations: { orders: 100% }, keys: uniform(20) }
faults:
  - { at: 1030ms, for: 500ms, crash: billing }
expect:
  - at-least-once(billing)
  - no-duplicates(billing)
