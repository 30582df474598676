# yaml-language-server: $schema=../foretell.schema.json
#
# Small and short, with slow disks and statements, so that faults meet transactions in every phase. The guide in
# models/transactions says what each of the other levels promises.
name: The transactional store, hunted
question: Do transactions stay serializable and atomic under all faults, on one node, with shards and with replicas?
duration: 3s
maxEvents: 200000
nodes:
  db:
    model: transactions/store
    count: 3
    params: { isolation: two-phase-locking, replicas: 1, service: exponential(4ms), timeout: 400ms, resendAfter: 40ms, snapshotEvery: 20 }
    clock: { offset: 'uniform(0ms, 30ms)' }
    disk: { sync: 'uniform(1ms, 10ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
  duplicate: 1%
clients:
  app:
    count: 5
    target: db
    arrivals: poisson(50/s)
    transactions: { lists: list-append(length=3) }
    keys: uniform(6)
    timeout: 200ms
    attempts: unlimited
    deadline: 700ms
    until: 2.6s
expect:
  - strong-session-serializable(app)
hunt:
  faults: 2..8
  vary:
    nodes.db.count: [1, 3, 6]
    nodes.db.params.replicas: [1, 3]
    nodes.db.params.conflicts: [first-updater-wins, first-committer-wins]
