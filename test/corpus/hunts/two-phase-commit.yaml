# Command: hunt --runs 5000 --no-shrink
# Answer: finds invariant(cluster): atomic
# Because: model.js `inquire`: a participant that has not seen the transaction answers aborted without recording it, and later votes yes.
name: two-phase-commit
duration: 4s
nodes:
  cluster: { model: ./two-phase-commit/model.js, count: 4 }
expect:
  - invariant(cluster)
