# Command: run
# Answer: PASS
# Because: 10 attempts 2 s apart cover 18 s or more, failover takes 10 s; 200 held writes x 3 ms is nothing. Max latency about 13 s.
nodes:
  db: { model: postgres, count: 3, params: { cores: 4, service: 3ms, replication: semi-sync, failoverAfter: 10s } }
clients:
  depots: { target: db, arrivals: poisson(20/s), operations: { write: 100% }, timeout: 1s, attempts: 10, backoff: constant(2s) }
faults: [ { at: 30s, crash: primary(db) } ]
expect: [ availability(depots) > 99.9%, max(depots) < 20s ]
