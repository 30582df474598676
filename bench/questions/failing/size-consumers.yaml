question: How many consumers do 24 partitions need?
nodes:
  kafka: { model: streaming/log, count: 3, params: { partitions: 24 } }
  scorer: { model: streaming/consumer, count: 4, params: { log: kafka, operations: [ compute exponential(8ms) ] } }
clients:
  events: { target: kafka, arrivals: poisson(1000/s), operations: { publish: 100% }, keys: uniform(100k) }
expect:
  - lag(scorer) < 5s
