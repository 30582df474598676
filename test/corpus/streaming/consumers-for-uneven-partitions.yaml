# Command: size --vary nodes.sink.count=4..24
# Answer: 12
# Because: A partition takes 42.5 % of a consumer, so none may have three.
question: How many consumers does a topic with 24 partitions need for 3,000 events/s at 3.4 ms each?
nodes:
  producer:
    model: service
    count: 3
    params: { cores: 2, operations: [ compute 0.3ms, publish events ] }
  events: { model: log, count: 3, params: { partitions: 24 } }
  sink: { model: consumer, count: 8, params: { log: events, operations: [ compute 3.4ms ] } }
clients:
  devices: { target: producer, arrivals: poisson(3000/s), keys: uniform(1M) }
expect:
  - lag(sink) < 10s
