# Command: run --no-advice
# Answer: FAIL
# Because: a 30 s failover over the 15min billing batch outlasts 3 tries 1 s apart; the whole batch fails.
nodes:
  db: { model: postgres, count: 3, params: { cores: 4, service: 5ms, replication: semi-sync, failoverAfter: 30s } }
clients:
  billing: { target: db, arrivals: "every(15min, batch=100)", operations: { write: 100% }, timeout: 2s, attempts: 3, backoff: constant(1s) }
faults: [ { crash: primary(db) } ]
expect: [ availability(billing) > 99% in every 15min ]
