# Command: run
# Answer: FAIL
# Because: each record waits for a cross-region Raft commit (>=60 ms); 3 serial consumers do at most 48/s against 80/s. Bottleneck: handlers; remedy: more handlers or consumers.
regions: { us: {}, eu: { rtt: { us: 60ms } }, ca: { rtt: { us: 60ms, eu: 60ms } } }
nodes:
  kafka: { model: log, count: 3, placement: us, params: { partitions: 24 } }
  sink: { model: consumer, count: 3, placement: us, params: { log: kafka, operations: [ call kv.write ] } }
  kv: { model: consensus/raft, count: 3, placement: [us, eu, ca], params: { electionTimeout: "uniform(1s, 2s)" } }
clients:
  app: { target: kafka, placement: us, arrivals: poisson(80/s), keys: uniform(10k) }
expect: [ lag(sink) < 10s ]
