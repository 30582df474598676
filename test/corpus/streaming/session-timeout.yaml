# Command: run --no-advice
# Answer: FAIL
# Because: The partitions of a crashed consumer stay unread until its 30s session timeout ends: a third of the records over 25s of 80s (10%) wait over 5s, though the survivors could do 400/s against 30/s.
duration: 80s
nodes:
  events: { model: streaming/log, count: 3, params: { partitions: 6 } }
  indexer: { model: streaming/consumer, count: 3, params: { log: events, cores: 2, threads: 4, sessionTimeout: 30s, operations: [ compute 5ms ] } }
clients:
  users: { target: events, arrivals: "poisson(30/s)", operations: { publish: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
faults:
  - { at: 20s, crash: indexer/2 }
expect:
  - p99(indexer.done) < 5s
