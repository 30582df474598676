# Command: run --no-advice
# Answer: FAIL
# Because: The primary is gone for 30 of 600 s, so the availability is 95 %.
question: With a 30 s Multi-AZ failover, do we stay above 99 % in the 10 minutes in which the primary dies?
duration: 10min
nodes:
  api:
    model: service
    count: 3
    params:
      cores: 2
      operations:
        read: [ compute 2ms, call db.read ]
        write: [ compute 2ms, call db.write ]
    calls:
      db: { timeout: 1s, limit: pool(20) }
  db:
    model: postgres
    count: 2
    params: { cores: 8, service: { read: 2ms, write: 5ms }, replication: sync, failoverAfter: 30s }
clients:
  users: { target: api, arrivals: poisson(250/s), operations: { read: 70%, write: 30% }, keys: uniform(100k) }
faults:
  - { at: 4min, crash: primary(db) }
expect:
  - availability(users) > 99%
