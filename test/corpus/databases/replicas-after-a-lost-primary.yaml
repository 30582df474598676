# Command: size --vary nodes.db.count=3..8 --surviving crash(primary(db))
# Answer: 5
# Because: Reads need 3,600/s x 2 ms = 7.2 cores, or three replicas, besides the new primary and the lost one.
nodes:
  api: { model: service, count: 4, params: { cores: 4, operations: { read: [ compute 1ms, call db.read ], write: [ compute 1ms, call db.write ] } }, calls: { db: { balance: read-replicas, limit: pool(20) } } }
  db: { model: database, count: 3, params: { cores: 3, service: 2ms, failoverAfter: 10s } }
clients: { users: { target: api, arrivals: poisson(4000/s), operations: { read: 90%, write: 10% }, keys: uniform(100k) } }
expect: [ p99(users) < 100ms ]
