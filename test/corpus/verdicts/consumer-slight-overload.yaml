# Command: run
# Answer: FAIL
# Because: Two consumers do 2 / 200 ms = 10/s against 10.2/s. The lag grows by 0.02 s per second without end, and passes 10 min after about 8 h.
question: Do two consumers keep the lag under ten minutes?
nodes:
  events: { model: log, count: 3, params: { partitions: 2 } }
  billing: { model: consumer, count: 2, params: { log: events, operations: [ compute 200ms ] } }
clients:
  app: { target: events, arrivals: poisson(10.2/s), keys: uniform(1M) }
expect:
  - lag(billing) < 10min
