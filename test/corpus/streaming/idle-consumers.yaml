# Command: run
# Answer: FAIL
# Because: only 4 of 10 consumers work: 4 / 50 ms = 80/s < 110/s; lag is 25 to 34 s after 90 s
duration: 90s
nodes:
  ingest: { model: service, params: { operations: [ compute 1ms, publish gps ] } }
  gps: { model: streaming/log, params: { partitions: 4 } }
  matcher: { model: consumer, count: 10, params: { log: gps, operations: [ compute 50ms ] } }
clients:
  trucks: { target: ingest, arrivals: poisson(110/s) }
expect:
  - lag(matcher) < 10s
