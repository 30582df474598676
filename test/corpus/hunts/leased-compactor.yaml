# Command: hunt --runs 5000 --no-shrink
# Answer: finds invariant(cluster): one-compactor
# Because: model.js `grant`: the lease counts from the latest renew sent (askedAt), not the renew being answered.
name: leased-compactor
duration: 4s
nodes:
  cluster: { model: ./leased-compactor/model.js, count: 3 }
expect:
  - invariant(cluster)
