# Command: run
# Answer: FAIL
# Because: only 3 of 8 consumers work: 75/s < 120/s; lag 22 s at the end, 36 s drained
duration: 60s
nodes:
  clicks: { model: streaming/log, count: 3, params: { partitions: 3 } }
  enrich: { model: consumer, count: 8, params: { log: clicks, operations: [ wait 40ms ] } }
clients:
  site: { target: clicks, arrivals: poisson(120/s) }
expect:
  - lag(enrich) < 5s
