# Command: run
# Answer: PASS
# Because: After the failover at 30 s, the new primary is 38 % busy. A fault from 0 s describes a lasting state, so the failover is part of the warm-up.
nodes:
  api: { model: service, count: 4, params: { cores: 4, operations: [ compute 1ms, call db.write ] } }
  db: { model: postgres, count: 3, params: { cores: 8, service: 1ms, failoverAfter: 30s, applyTime: 100us } }
clients:
  users: { target: api, arrivals: poisson(3000/s), keys: uniform(1M) }
faults: [ { at: 0s, crash: db/1 } ]
expect: [ availability(users) > 99.9%, p99(users) < 100ms ]
