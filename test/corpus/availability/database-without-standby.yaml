# Command: run --no-advice
# Answer: FAIL
# Because: The database is down for 45 min in 15 days, which is 0.208 %.
question: Can two app servers and a single database without a standby promise 99.95 % a month?
duration: 30d
nodes:
  lb: { model: load-balancer, params: { upstream: app } }
  app: { model: service, count: 2, params: { cores: 2, operations: [ compute 10ms, call db.read ] } }
  db: { model: postgres, count: 1, params: { cores: 4, service: 3ms } }
clients:
  users: { target: lb, arrivals: poisson(20/s) }
faults:
  - { crash: app, mtbf: 14d, mttr: 10min }
  - { crash: db, mtbf: 15d, mttr: 45min }
expect:
  - availability(users) > 99.95%
