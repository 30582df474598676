# yaml-language-server: $schema=../foretell.schema.json
#
# All consumers are down for three minutes. They process no records, so they export no errors, and the alert on errors
# never fires. The lag is read from the log, where it grows by one second per second, so an alert on it does fire.
#
#     foretell run scenarios/releases/silent-consumers.yaml
#     foretell sweep scenarios/releases/silent-consumers.yaml
#
# EXPECTED: fail
name: An alert on consumers that are down
question: Does an alert on errors page when all consumers have crashed?
duration: 6min
nodes:
  kafka: { model: streaming/log, params: { partitions: 2 } }
  worker: { model: streaming/consumer, count: 2, params: { log: kafka, operations: [ wait 50ms ] } }
  prom:
    model: releases/monitoring
    params: { targets: worker, alerts: { page: { when: error-rate(worker) > 5%, window: 1min } } }
clients:
  app: { target: kafka, arrivals: poisson(2/s), operations: { publish: 100% }, history: false }
faults:
  - { at: 1min, for: 3min, crash: worker }
expect:
  - pages within 2min
sweep:
  alert:
    on errors: {}
    on lag: { nodes.prom.params.alerts: { page: { when: lag(worker) > 30s } } }
