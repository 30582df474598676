# Command: run
# Answer: FAIL
# Because: 20 s of 120 s without writes: 83 % < 99 %
duration: 2min
nodes:
  db: { model: postgres, count: 2, params: { failoverAfter: 20s } }
clients:
  orders: { target: db, arrivals: poisson(40/s), operations: { write: 100% }, timeout: 1s }
faults:
  - { at: 30s, crash: primary(db) }
expect:
  - availability(orders) > 99%
