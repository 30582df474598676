# yaml-language-server: $schema=../foretell.schema.json
#
# A billing consumer dies in a transaction that it began at 5 s, and does not return. Another one takes over its partition 2
# to 4 s later (a session of 3 s, give or take a heartbeat). But ledger reads only committed invoices, so it waits at the
# first record of the open transaction, and gets none of the later invoices either. The brokers abort the transaction at
# their first heartbeat after the timeout, which adds up to 2 s. The first invoice of the new owner therefore waits for 56
# to 60 s with Kafka's default of 60 s, and for 6 to 10 s with the 10 s of Kafka Streams.
#
#     foretell run scenarios/streaming/open-transaction.yaml
#     foretell run scenarios/streaming/open-transaction.yaml --set nodes.billing.params.transactionTimeout=10s
#
# EXPECTED: fail
name: An open transaction blocks its readers
question: For how long does a dead producer delay the consumers of its topic?
duration: 80s
warmUp: 0s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 1, invoices: 1 } } }
  billing:
    model: streaming/consumer
    count: 2
    params:
      log: kafka
      commitOffsets: in-transaction
      transactionTimeout: 1min
      sessionTimeout: 3s
      heartbeat: 1s
      operations: [ call kafka.invoices, wait 150ms ]
  ledger:
    model: streaming/consumer
    params: { log: kafka, subscribe: invoices, isolationLevel: read-committed }
network: { latency: 1ms }
clients:
  shop: { target: kafka, arrivals: constant(4/s), operations: { orders: 100% }, history: false }
faults:
  - { at: 5.1s, crash: billing/1 }
expect:
  - lag(ledger) < 15s
  - no-duplicates(ledger)
report: [ dashboard ]
