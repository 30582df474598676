# Command: size --vary nodes.db.count=2..8
# Answer: 4
# Because: 150/s x 50 % x 60 ms = 4.5 cores: 2 replicas are overloaded, 3 at 75 %, plus the primary
duration: 1min
nodes:
  api:
    model: service
    params: { operations: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] }
    calls: { db: { balance: read-replicas } }
  cache: { model: redis, params: { hitRatio: 50% } }
  db: { model: postgres, params: { cores: 2, service: 60ms } }
clients:
  users: { target: api, arrivals: poisson(150/s) }
expect:
  - p95(users) < 700ms
