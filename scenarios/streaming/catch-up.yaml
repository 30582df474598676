# yaml-language-server: $schema=../foretell.schema.json
#
# The consumers are down for 40 s, and the log keeps records for 30 s. The oldest records are deleted before the consumers
# return, and the group skips them without an error. Faster consumers do not help. The retention must exceed the age of
# the oldest unprocessed record, which is the outage plus the time to rejoin the group.
#
#     foretell run scenarios/streaming/catch-up.yaml
#     foretell sweep scenarios/streaming/catch-up.yaml
#
# EXPECTED: fail
name: Catching up before retention deletes the records
question: Do the consumers process every record after an outage of 40 s?
duration: 2min
nodes:
  kafka: { model: streaming/log, params: { partitions: 4, retention: 30s } }
  billing:
    model: streaming/consumer
    count: 2
    params: { log: kafka, sessionTimeout: 10s, maxPollRecords: 20, operations: [ wait 50ms ] }
clients:
  shop: { target: kafka, arrivals: poisson(20/s), operations: { publish: 100% }, keys: uniform(1000), history: false }
faults:
  - { at: 10s, for: 40s, crash: billing }
expect:
  - at-least-once(billing)
  - lag(billing) < 5s within 1min unless dropped
report: [ dashboard ]
sweep:
  nodes.kafka.params.retention: [ 20s, 30s, 45s, 60s ]
