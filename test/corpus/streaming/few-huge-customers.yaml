# Command: run --no-advice
# Answer: FAIL
# Because: The top key alone has 13.4 % of 5,000/s, and a consumer handles 400/s.
question: Clicks are keyed by customer, and a few customers are huge. Do 24 partitions and 24 consumers keep up with 5,000/s?
nodes:
  collector:
    model: service
    count: 4
    params: { cores: 4, operations: [ compute 0.5ms, publish clicks ] }
  clicks: { model: log, count: 3, params: { partitions: 24 } }
  enricher: { model: consumer, count: 24, params: { log: clicks, operations: [ compute 2.5ms ] } }
clients:
  browsers: { target: collector, arrivals: poisson(5000/s), keys: "zipf(1000, 1)" }
expect:
  - lag(enricher) < 10s
