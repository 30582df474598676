# Command: run
# Answer: FAIL
# Because: q = 1/31 per node. The quorum is lost 3q^2 - 2q^3 = 3.05e-3 of the time, against 1e-3.
duration: 1y
nodes:
  kv: { model: consensus/raft, count: 3 }
clients:
  users: { target: kv, arrivals: poisson(10/s), operations: { read: 50%, write: 50% }, attempts: 3 }
faults: [ { crash: kv, mtbf: 30d, mttr: 1d } ]
expect: [ availability(users) > 99.9% ]
