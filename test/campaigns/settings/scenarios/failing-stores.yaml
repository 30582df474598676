# Replicated stores that lose a follower, and then their leader.
duration: 4s
nodes:
  it: { model: consensus/raft, count: 3 }
clients:
  app: { count: 3, target: it, arrivals: poisson(15/s), operations: { read: 50%, write: 50% }, keys: uniform(3), timeout: 200ms, attempts: 3 }
faults:
  - { at: 500ms, for: 1s, partition: isolate(it/2) }
  - { at: 1.5s, for: 1s, partition: isolate(it/1) }
  - { at: 2.8s, for: 400ms, crash: it/3 }
sweep:
  variant:
    raft:
      nodes.it.params.reads: lease
      nodes.it.params.driftBound: 1%
      nodes.it.params.snapshotEvery: 5
      nodes.it.params.initialMembers: 2
    vr:
      nodes.it.model: consensus/vr
      nodes.it.params.flaw: none
    leader-follower:
      nodes.it.model: replication/leader-follower
      nodes.it.params.syncTimeout: 200ms
      nodes.it.params.promote: in-order
    asynchronous:
      nodes.it.model: replication/leader-follower
      nodes.it.params.replication: async
      nodes.it.params.promote: in-order
    chain:
      nodes.it.model: replication/chain
      nodes.it.params.lease: 200ms
      nodes.it.params.driftBound: 1%
    leaderless:
      nodes.it.model: replication/leaderless
      nodes.it.params.replicas: 2
    sharded-store:
      nodes.it.model: partitioning/sharded-store
      nodes.it.params.initialMembers: 1
    swim:
      nodes.it.model: coordination/swim
      nodes.it.params.probeInterval: 100ms
      nodes.it.params.probeTimeout: 20ms
      nodes.it.params.healthScoreMax: 7
    database:
      nodes.it.model: database
      nodes.it.params.failoverAfter: 200ms
      nodes.it.params.failback: 100ms
      nodes.it.params.promotable: 3
      nodes.it.params.replication: semi-sync
      nodes.it.params.acks: 1
      nodes.it.params.applyTime: 1ms
      nodes.it.params.failover: automatic
    standby:
      nodes.it.model: database
      nodes.it.count: 2
      nodes.it.params.failoverAfter: 200ms
      nodes.it.params.replication: sync
      nodes.it.params.strictSync: true
      faults: [ { at: 500ms, for: 1s, crash: it/2 } ]
    replica-reads:
      nodes.it.model: database
      nodes.it.params.reads: token
      nodes.it.params.applyTime: 500ms
      clients.app.balance: random
    backups:
      nodes.it.model: database
      nodes.it.params.failover: restore
      nodes.it.params.failoverAfter: 200ms
      nodes.it.params.backupEvery: 300ms
      nodes.it.params.restoreTime: 200ms
      faults: [ { at: 1s, crash: it/1 } ]
    redis:
      nodes.it.model: caching/redis-server
      nodes.it.count: 2
      nodes.it.params.persistence: true
      nodes.it.params.failoverAfter: 200ms
      faults: [ { at: 1s, for: 1s, crash: it/1 } ]
    store:
      nodes.it.model: transactions/store
      nodes.it.params.replicas: 3
      nodes.it.params.electionTimeout: "uniform(150ms, 300ms)"
      nodes.it.params.heartbeat: 50ms
      nodes.it.params.snapshotEvery: 5
