# Command: run
# Answer: FAIL
# Because: Writes stop for about 30 s and the retries span at most 7 s, so some minute loses far more than 1 % of its orders.
question: Do three attempts hide a 30 s failover of the orders database?
nodes:
  api:
    model: service
    count: 3
    params: { cores: 2, operations: { order: [ compute 4ms, call db.write ] } }
    calls:
      db: { timeout: 2s, attempts: 3, backoff: constant(500ms), limit: pool(10) }
  db: { model: postgres, count: 2, params: { cores: 4, service: 5ms, replication: sync, failoverAfter: 30s } }
clients:
  buyers: { target: api, arrivals: poisson(150/s), keys: uniform(1M), timeout: 10s }
faults:
  - { at: 1min, crash: primary(db) }
expect:
  - availability(buyers) > 99% in every 1min
