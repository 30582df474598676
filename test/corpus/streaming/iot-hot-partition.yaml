# Command: run
# Answer: FAIL
# Because: The busiest site sends 21 % of 8000/s = 1670/s to one partition, whose consumer handles 1000/s.
question: Do 16 consumers keep up with telemetry that is keyed by site, when a few sites dominate?
nodes:
  ingest: { model: service, count: 4, params: { cores: 4, operations: { report: [ compute 0.3ms, publish telemetry ] } } }
  telemetry: { model: log, count: 3, params: { partitions: 16 } }
  writer: { model: consumer, count: 16, params: { log: telemetry, operations: [ compute 1ms ] } }
clients:
  sensors: { target: ingest, arrivals: poisson(8000/s), keys: "zipf(10k, 1.2)" }
expect:
  - lag(writer) < 30s
