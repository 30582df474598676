# yaml-language-server: $schema=../foretell.schema.json
#
# The system is scaled down to 300 agents, each of which sends a batch of samples every 10 s. The store is down for 30 s. An
# agent discards a batch after 5 s. If agents write directly to the store, they lose 25 s of the 120 s of data, or 21 %.
#
# A log in front of the store accepts every batch, and 30/s × 30 s = 900 batches wait there. A writer stores 1 / 53 ms = 19
# batches per second. The busiest of the four partitions receives 9 per second, so its writer is the last to catch up, after 9/s
# × 30 s / (19/s - 9/s) = 27 s.
#
#     foretell sweep scenarios/designs/metrics-pipeline.yaml
name: A metrics pipeline
question: Does a log in front of the store keep the samples during an outage, and when are the dashboards current again?
duration: 2min
nodes:
  kafka: { model: streaming/log, count: 3, params: { partitions: 4, recordSize: 50KB, retention: 6h } }
  writers:
    model: streaming/consumer
    count: 4
    params: { log: kafka, operations: [ compute 45ms, call store.write ] }
  store:
    model: database
    params:
      cores: 4
      service: 4ms
      engine: { kind: lsm, stored: 20GB, recordSize: 50KB, cache: 1GiB, disk: { iops: 3000, bandwidth: 125MB/s, latency: 0.5ms } }
clients:
  agents:
    target: kafka
    arrivals: poisson(30/s)
    keys: uniform(300)
    operations: { write: 100% }
    attempts: 6
    backoff: constant(1s)
faults:
  - { at: 20s, for: 30s, crash: store }
expect:
  - lag(writers) < 2s within 45s
  - availability(agents) > 99.9% in every 1min
  - at-least-once(writers)
sweep:
  path:
    through a log: {}
    direct writes:
      clients.agents.target: store
      nodes.kafka: null
      nodes.writers: null
      expect: [ availability(agents) > 99.9% in every 1min ]
