# Command: run
# Answer: PASS
# Because: 50/s x 100kB x 8 = 40Mbps; out = 40 x (2 followers + 2 groups) / 3 = 53%; in = 40%
question: Do three brokers have the bandwidth for two consumer groups?
nodes:
  api: { model: service, params: { operations: [ publish events ] } }
  events: { model: log, count: 3, bandwidth: 100Mbps, params: { partitions: 6 } }
  indexer: { model: consumer, count: 3, params: { log: events, operations: [ compute 5ms ] } }
  archiver: { model: consumer, count: 3, params: { log: events, operations: [ compute 5ms ] } }
clients:
  users: { target: api, arrivals: poisson(50/s), keys: uniform(100k), requestSize: 100kB }
expect:
  - utilisation(events.network-out) < 60%
  - utilisation(events.network-in) < 45%
  - lag(indexer) < 2s
