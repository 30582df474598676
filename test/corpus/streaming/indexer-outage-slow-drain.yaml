# Command: run
# Answer: PASS
# Because: A 5 min outage at 27/s leaves 8,100 records, and capacity is 3 / 100 ms = 30/s, so the drain takes 45 min. The oldest record waits about 5 min (under 6 with rebalancing and batches), and later ones less, against 9 min.
question: Does the search index stay under nine minutes stale through a five-minute outage?
nodes:
  events: { model: log, count: 3, params: { partitions: 3 } }
  indexer: { model: consumer, count: 3, params: { log: events, operations: [ compute 100ms ] } }
clients:
  app: { target: events, arrivals: poisson(27/s), keys: uniform(1M) }
faults:
  - { at: 2min, for: 5min, crash: indexer }
expect:
  - lag(indexer) < 9min
