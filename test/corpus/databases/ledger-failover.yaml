# Command: run
# Answer: FAIL
# Because: 20 s of 180 s without a primary: 89 %
duration: 3min
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { operations: { post: [ compute 3ms, call db.write ] } } }
  db: { model: postgres, count: 2, params: { failoverAfter: 20s } }
clients:
  tills: { target: lb, arrivals: poisson(30/s), timeout: 2s }
faults:
  - { at: 1min, crash: primary(db) }
expect:
  - availability(tills) > 97%
