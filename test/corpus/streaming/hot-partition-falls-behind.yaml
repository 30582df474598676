# Command: run
# Answer: FAIL
# Because: The hot partition gets 214/s, and its consumer handles 200/s.
nodes:
  events: { model: log, count: 3, params: { partitions: 20 } }
  indexer: { model: consumer, count: 20, params: { log: events, operations: [ compute 5ms ] } }
clients: { users: { target: events, arrivals: poisson(2000/s), keys: "hot(100000, 1, 6%)" } }
expect: [ lag(indexer) < 5min ]
