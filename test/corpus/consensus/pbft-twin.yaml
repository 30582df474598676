# Command: hunt --runs 50
# Answer: PASS
# Because: Two quorums of 3 of 4 share an honest node if one is Byzantine.
duration: 5s
nodes:
  db: { model: consensus/pbft, count: 4 }
clients:
  app: { target: db, count: 3, arrivals: poisson(10/s), operations: { read: 50%, write: 50% } }
hunt: { kinds: [ twin, partition ] }
expect:
  - linearizable(app)
