# Command: run --no-advice
# Answer: FAIL
# Because: Too few partitions cap the consumer group: only 2 of 6 consumers get one, 2 / 40ms = 50/s < 70/s (six would do 150/s), so lag passes 10s in 40s.
duration: 40s
nodes:
  events: { model: streaming/log, count: 3, params: { partitions: 2 } }
  indexer: { model: streaming/consumer, count: 6, params: { log: events, cores: 2, threads: 4, operations: [ wait 40ms ] } }
clients:
  users: { target: events, arrivals: "poisson(70/s)", operations: { publish: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - p99(indexer.done) < 5s
