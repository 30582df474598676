question: Do twelve consumers keep up with 1,500 events a second?
nodes:
  kafka: { model: streaming/log, count: 3, params: { partitions: 6 } }
  indexer: { model: streaming/consumer, count: 12, params: { log: kafka, operations: [ wait exponential(5ms) ] } }
clients:
  events: { target: kafka, arrivals: poisson(1500/s), operations: { publish: 100% }, keys: uniform(100k) }
expect:
  - lag(indexer) < 5s
