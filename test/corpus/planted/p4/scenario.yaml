name: two-phase-commit
duration: 4s
nodes:
  cluster: { model: ./model.js, count: 4 }
expect:
  - invariant(cluster)
