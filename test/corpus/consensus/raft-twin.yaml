# Command: hunt --runs 100
# Answer: FAIL
# Because: Two majorities of 3 may share only the twin, which votes twice.
duration: 5s
nodes:
  db: { model: consensus/raft, count: 3 }
clients:
  app: { target: db, count: 3, arrivals: poisson(10/s), operations: { read: 50%, write: 50% } }
hunt: { kinds: [ twin, partition ] }
expect:
  - linearizable(app)
