# Command: run
# Answer: FAIL
# Because: writes (30%) fail for 30 s of 180 s: availability 95%; reads on replicas survive. Remedy: failover under 6 s.
duration: 3min
continue: false
nodes:
  api:
    model: service
    count: 2
    params:
      operations: { track: [compute 2ms, call db.read], book: [compute 2ms, call db.write] }
    calls: { db: { balance: read-replicas, timeout: 500ms } }
  db: { model: postgres, count: 3, params: { cores: 4, service: 4ms, failoverAfter: 30s } }
clients:
  users: { target: api, arrivals: poisson(60/s), operations: { track: 70%, book: 30% } }
faults: [ { at: 1min, crash: primary(db) } ]
expect: [ availability(users) > 99%, availability(users.track) > 99% ]
