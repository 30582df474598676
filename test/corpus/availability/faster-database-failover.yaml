# Command: run --set nodes.db.params.failoverAfter=10s
# Answer: PASS
# Because: the primary fails every 10d. Unavailability is 120s / 10d = 1.4e-4 before (FAIL), and 10s / 10d + 3q^2 = 1.3e-5 after (PASS), against 5e-5.
duration: 1y
nodes:
  db: { model: database, count: 3, params: { replication: semi-sync, failoverAfter: 120s } }
clients:
  users: { target: db, arrivals: poisson(10/s), operations: { write: 100% } }
faults: [ { crash: db, mtbf: 10d, mttr: constant(10min) } ]
expect: [ availability(users) > 99.995% ]
