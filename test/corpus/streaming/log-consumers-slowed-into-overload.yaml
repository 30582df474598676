# Command: run
# Answer: FAIL
# Because: 6 consumers at 50 ms serve 120/s, and 83/s is 69 %. Slowed by 1.5 for good, they serve 80/s (104 %), so the lag grows by 2.2 min an hour for ever.
question: Does the index stay within 20 minutes after a release makes it 1.5 times slower?
nodes:
  events: { model: log, count: 3, params: { partitions: 6 } }
  indexer: { model: consumer, count: 6, params: { log: events, operations: [ compute 50ms ] } }
clients:
  apps: { target: events, arrivals: poisson(83/s), keys: uniform(1000000) }
faults:
  - { at: 2min, slow: indexer, by: 1.5 }
expect:
  - lag(indexer) < 20min
