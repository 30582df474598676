# Command: size --vary nodes.enricher.count=4..24
# Answer: 12
# Because: A partition takes 5000/24 x 2 ms = 42 % of a consumer, so none can own three: 24 / 2 = 12.
question: How many Kafka consumers keep up with the clickstream on 24 partitions?
nodes:
  collector: { model: service, count: 3, params: { cores: 4, operations: { click: [ compute 0.5ms, publish clicks ] } } }
  clicks: { model: log, count: 3, params: { partitions: 24 } }
  enricher: { model: consumer, count: 8, params: { log: clicks, operations: [ compute 2ms ] } }
clients:
  browsers: { target: collector, arrivals: poisson(5000/s), keys: uniform(1M) }
expect:
  - lag(enricher) < 10s
