# yaml-language-server: $schema=../foretell.schema.json
#
# A store with the settings of Cassandra reads from two of three replicas. The link between two of them fails for 30 s.
#
#     foretell sweep scenarios/replication/speculative-retry.yaml
#
# Without a speculative retry, a read that asks the silent replica waits for replicaTimeout. Failure detection ends that
# after nodeTimeout, which is 20 s by default. Faster detection makes fewer reads slow, but only the retry helps the first ones.
name: Speculative retry
question: Do quorum reads stay fast when a replica stops responding?
duration: 45s
warmUp: 5s
runs: 5
nodes:
  db:
    model: replication/leaderless
    count: 3
    params:
      conflicts: lww
      readRepair: blocking
      sendTo: quorum
      speculativeRetry: 99%
      replicaTimeout: 2s
      timeout: 5s
      antiEntropy: none
      service: exponential(1ms)
clients:
  app:
    target: db
    arrivals: poisson(60/s)
    operations: { read: 100% }
    balance: round-robin
    timeout: 10s
faults:
  - { at: 10s, for: 30s, partition: 'split(db/1, db/2)', pinned: true }
expect:
  - p99(app) < 100ms during faults
sweep:
  reads:
    speculative retry: {}
    no retry: { nodes.db.params.speculativeRetry: none }
    fast detection: { nodes.db.params.speculativeRetry: none, nodes.db.params.nodeTimeout: 2s }
