# Command: run
# Answer: FAIL
# Because: about 24 of 100 done, rest committed: 0.22/s
duration: 110s
continue: false
faults: [ { at: 65s, for: 1s, crash: c, pinned: true } ]
nodes:
  ev: { model: log, count: 3, params: { partitions: 1 } }
  c: { model: consumer, params: { log: ev, like: librdkafka@2.14, maxPollRecords: 500, autoCommitInterval: 1s, sessionTimeout: 6s, operations: [ wait 200ms, call b ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: ev, arrivals: "every(60s, batch=100)" }
expect:
  - request-rate(b) > 0.7/s
