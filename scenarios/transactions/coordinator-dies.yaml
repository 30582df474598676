# yaml-language-server: $schema=../foretell.schema.json
#
# Each order writes key 0 on the first shard and key 1 on the second shard. The first shard is the coordinator, and is
# down for three seconds. Two other client groups use only the second shard: `neighbours` need key 1, and `strangers`
# need key 3.
#
# If the coordinator crashes before the prepare, the second shard aborts after its timeout. If it crashes after the
# prepare, the second shard is in doubt, and blocks `neighbours` until the coordinator is back. With replicas, they are
# blocked only until a new leader is elected. `strangers` are never affected.
#
#     foretell sweep scenarios/transactions/coordinator-dies.yaml
name: A coordinator dies between prepare and commit
question: For how long are participants in doubt, and whom do they block?
duration: 7s
warmUp: 1s
runs: 3
nodes:
  db:
    model: transactions/store
    count: 2
    params: { waitTimeout: 500ms, service: 1ms }
    disk: { sync: 2ms }
clients:
  neighbours: { target: db, balance: by-key, arrivals: poisson(50/s), transactions: { look: exactly(r(1)) } }
  strangers: { target: db, balance: by-key, arrivals: poisson(50/s), transactions: { edit: 'exactly(r-for-update(3), w(3))' } }
  orders: { target: db, balance: by-key, arrivals: poisson(20/s), transactions: { order: 'exactly(w(0), w(1))' }, attempts: 3 }
faults:
  - { at: 2s, for: 3s, crash: deciding(db) }
expect:
  - invariant(db.atomic-commit)
  - strict-serializable(orders)
  - availability(strangers) > 99%
  - max(db.in-doubt) < 3.5s
  - max(db.blocked) < 1s # a blocked transaction fails after its lock timeout
  - max(db.victims) < 250
sweep:
  crash:
    before the prepare: { faults: [{ at: 2s, for: 3s, crash: executing(db) }] }
    during the votes: { faults: [{ at: 2s, for: 3s, crash: preparing(db) }] }
    while it logs the commit: {}
    before it tells the commit: { faults: [{ at: 2s, for: 3s, crash: committing(db) }] }
    with three replicas: { nodes.db.count: 6, nodes.db.params.replicas: 3 }
report: [dashboard, measures, throughput-by-variant, measures-by-value]
