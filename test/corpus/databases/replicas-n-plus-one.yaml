# Command: size --vary nodes.db.count=2..8
# Answer: 5
# Because: 120/s x 40 ms = 4.8 cores: three 2-core replicas, plus one lost, plus the primary.
nodes:
  api:
    model: service
    count: 2
    params: { operations: [compute 1ms, call db.read] }
    calls: { db: { balance: read-replicas, attempts: 2, timeout: 500ms } }
  db: { model: postgres, count: 3, params: { cores: 2, service: 40ms } }
clients:
  users: { target: api, arrivals: poisson(120/s), timeout: 3s }
faults: [ { at: 20s, crash: db/2 } ]
expect: [ availability(users) > 98% ]
