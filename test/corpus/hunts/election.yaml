# Command: hunt --runs 5000 --no-shrink
# Answer: finds invariant(cluster): one-leader-per-term
# Because: model.js `heartbeat`/`follow`: a heartbeat of the current term clears votedFor, so the node votes twice.
name: election
duration: 4s
nodes:
  cluster: { model: ./election/model.js, count: 3 }
expect:
  - invariant(cluster)
