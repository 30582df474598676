# Command: run
# Answer: PASS
# Because: Writes fail for the 15 min until an operator promotes the standby, and then succeed. That is 15 / 120 = 12.5 % of two hours, against 20 %.
question: Does a 15-minute manual failover fit an error budget of 20 % over two hours?
duration: 2h
nodes:
  db: { model: database, count: 2, params: { cores: 2, service: 5ms, failover: manual, failoverAfter: 15min } }
clients:
  app: { target: db, arrivals: poisson(1/s), operations: { write: 100% }, keys: uniform(100k) }
faults:
  - { at: 100min, crash: primary(db) }
expect:
  - error-rate(app) < 20%
