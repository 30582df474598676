question: Can one lock protect 100 transfers a second?
nodes:
  locks: { model: coordination/locks, disk: { sync: 1ms } }
  api:
    model: service
    count: 4
    params:
      threads: 32
      operations:
        - compute 2ms
        - with lock(locks, name=ledger): [ call db.read, call db.write ]
  db: { model: postgres, params: { cores: 8, service: 3ms } }
network: { latency: 0.5ms }
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(10k), timeout: 2s }
expect:
  - p99(users) < 200ms
