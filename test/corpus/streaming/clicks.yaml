# Command: run
# Answer: PASS
# Because: 10/s x (100 + 40 + 2 ms) on 3 consumers is 47 %, and db is at 40 %, so the lag stays below 2 s.
name: Click ingestion
question: Is every click stored within 10 s?
nodes:
  ingest: { model: service, count: 2, params: { cores: 1, operations: { click: [ compute 10ms, publish events ] } } }
  events: { model: log, count: 3, params: { partitions: 3 } }
  writer: { model: consumer, count: 3, params: { log: events, cores: 1, operations: [ compute 100ms, call db.write ] } }
  db: { model: postgres, params: { cores: 1, service: 40ms } }
clients:
  browsers: { target: ingest, arrivals: poisson(10/s), timeout: 2s }
expect:
  - p99(browsers) < 300ms
  - availability(browsers) > 99%
  - lag(writer) < 10s
