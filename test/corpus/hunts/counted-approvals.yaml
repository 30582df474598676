# Command: hunt --runs 500 --no-shrink
# Answer: finds invariant(db): three-approvers
# Because: model.js `approve` counts approvals and not their senders, so one Byzantine node can be a quorum.
duration: 1s
nodes:
  db: { model: ./counted-approvals/model.js, count: 4 }
expect: [invariant(db)]
hunt: { kinds: [twin, partition, hold, pause, degrade] }
