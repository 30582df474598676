# Command: run
# Answer: PASS
# Because: 40 s x 30/s = 1200 backlog; capacity 60/s drains in 40 s; lag about 40 s (at most 70 with redelivery).
nodes:
  scans: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 3, params: { threads: 2, operations: [wait 100ms] } }
clients:
  scanners: { target: scans, arrivals: poisson(30/s) }
faults: [ { at: 30s, for: 40s, crash: worker } ]
expect: [ backlog(scans) < 1600, lag(scans) < 90s, availability(scanners) > 99.9% ]
