question: Do four nines hold if the primary fails monthly and a failover takes ten minutes?
duration: 1y
nodes:
  api: { model: service, count: 3, params: { operations: [ call db.write ] } }
  db: { model: postgres, count: 3, params: { failoverAfter: 10min } }
clients:
  users: { target: api, arrivals: poisson(20/s) }
faults:
  - { crash: db, mtbf: 30d, mttr: constant(2h) }
expect:
  - availability(users) > 99.99%
