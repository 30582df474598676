name: leased-compactor
duration: 4s
nodes:
  cluster: { model: ./model.js, count: 3 }
expect:
  - invariant(cluster)
