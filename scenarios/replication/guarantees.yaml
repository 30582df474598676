# yaml-language-server: $schema=../foretell.schema.json
#
# Five nodes are 5 ms apart. Four clients are located next to the nodes, and call any of them. The workload is half
# reads and half writes, on five keys. Only availability is required. The conditions under `observe` are reported, but
# do not affect the verdict.
#
#     foretell sweep scenarios/replication/guarantees.yaml
#
# The sweep tries three kinds of fault:
# - partition: Two of the five nodes, including the first leader, are cut off. Later, two other nodes are cut off.
#   Clients can reach both sides.
# - crash: A node is cut off, and crashes 100 ms later. The same then happens to another node.
# - skew: One clock is 500 ms ahead.
#
# Methods that contact a majority before they respond are always linearizable, but reject requests on the minority side
# of a partition. These are Raft, synchronous followers, the chain, and R + W > N with version vectors. Methods that
# respond from one node are fast and available, but their clients see each other's writes late or never. In detail:
#
# - A crash alone loses no writes of an asynchronous leader, because its acknowledged writes have already been sent. It
#   loses only the writes that it acknowledges while it is cut off. This is why the node is cut off 100 ms before it
#   crashes.
# - Few sessions notice these losses, because the keys have usually been overwritten before the next read. However, a
#   client that is rejected by the failed leader soon calls the new leader, and may then miss its own write (seed 6).
# - R + W > N with last-write-wins is linearizable while the clocks agree. With `skew`, two in three acknowledged writes
#   are lost, because a timestamp that is 500 ms ahead beats all writes of the next 500 ms. Reads remain monotonic,
#   because the stored timestamps only grow.
# - With several leaders, a session that stays with one leader reads its own writes even during a partition. Only clock
#   skew breaks this guarantee. With a merge function or a CRDT, the guarantee always holds, and every key converges.
# - The chain's master is not replicated, and both the partition and the crash affect it. Losing the master reduces
#   availability more than losing any other node. A failed synchronous follower delays writes for 500 ms.
# - Without repair, the replicas of a key stay different until the key is written again. To make this visible, the
#   writes stop when the last fault ends.
# - Without fencing, a member may diverge permanently (seed 3 of the partition), because two leaders send it their logs.
# - Sloppy quorums store each key on only three of the five nodes, so `converges` does not apply.
name: What replication promises, and what it costs
question: Which guarantees does each mode of replication keep, and what do they cost in latency and availability?
duration: 11s
warmUp: 1s
runs: 5
nodes:
  db:
    model: consensus/raft
    count: 5
    params: { service: 0ms }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=5ms, p99=20ms)
  order: fifo
  links: [ { from: app, to: db, latency: 1ms } ]
clients:
  app:
    count: 4
    target: db
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(5)
    object: register
    balance: random
    timeout: 500ms
    until: 8s
expect:
  - availability(app) > 50%
observe:
  - linearizable(app)
  - sequential(app)
  - causal(app)
  - read-your-writes(app)
  - monotonic-reads(app)
  - monotonic-writes(app)
  - writes-follow-reads(app)
  - staleness(app) < 250ms
  - no-lost-updates(app)
  - converges(db) within 2s
sweep:
  mode:
    Raft: {}
    leader sync: { nodes.db.model: replication/leader-follower }
    leader semi-sync: { nodes.db.model: replication/leader-follower, nodes.db.params: { service: 0ms, replication: semi-sync, acks: 2 } }
    leader async: { nodes.db.model: replication/leader-follower, nodes.db.params: { service: 0ms, replication: async } }
    async reads anywhere: { nodes.db.model: replication/leader-follower, nodes.db.params: { service: 0ms, replication: async, reads: any } }
    async reads by token: { nodes.db.model: replication/leader-follower, nodes.db.params: { service: 0ms, replication: async, reads: token } }
    semi-sync without fencing: { nodes.db.model: replication/leader-follower, nodes.db.params: { service: 0ms, replication: semi-sync, fencing: false } }
    chain: { nodes.db.model: replication/chain }
    CRAQ: { nodes.db.model: replication/chain, nodes.db.params: { service: 0ms, reads: any } }
    multi-leader LWW: { nodes.db.model: replication/multi-leader }
    multi-leader LWW pinned: { nodes.db.model: replication/multi-leader, clients.app.balance: pinned }
    multi-leader merge pinned: { nodes.db.model: replication/multi-leader, nodes.db.params: { service: 0ms, conflicts: merge }, clients.app.balance: pinned }
    multi-leader CRDT pinned: { nodes.db.model: replication/multi-leader, nodes.db.params: { service: 0ms, conflicts: crdt }, clients.app.balance: pinned }
    R+W>N vectors: { nodes.db.model: replication/leaderless, nodes.db.params: { service: 0ms, replicas: 5, r: 3, w: 3, readRepair: blocking } }
    R+W>N LWW: { nodes.db.model: replication/leaderless, nodes.db.params: { service: 0ms, replicas: 5, r: 3, w: 3, readRepair: blocking, conflicts: lww } }
    R+W<=N: { nodes.db.model: replication/leaderless, nodes.db.params: { service: 0ms, replicas: 5, r: 1, w: 1 } }
    R+W<=N no repair: { nodes.db.model: replication/leaderless, nodes.db.params: { service: 0ms, replicas: 5, r: 1, w: 1, readRepair: none, hintedHandoff: false, antiEntropy: none } }
    sloppy quorum: { nodes.db.model: replication/leaderless, nodes.db.params: { service: 0ms, replicas: 3, r: 2, w: 2, readRepair: blocking, sloppy: true } }
  condition:
    healthy: {}
    partition:
      faults:
        - { at: 2s, for: 2s, partition: 'split([db/1, db/2], [db/3, db/4, db/5])' }
        - { at: 6s, for: 2s, partition: 'split([db/3, db/4], [db/1, db/2, db/5])' }
    crash:
      faults:
        - { at: 2s, for: 100ms, partition: isolate(db/1) }
        - { at: 2.1s, for: 1.9s, crash: db/1 }
        - { at: 6s, for: 100ms, partition: isolate(db/3) }
        - { at: 6.1s, for: 1.9s, crash: db/3 }
    skew:
      faults:
        - { at: 0s, clock: db/1, jump: 500ms }
report: [guarantees]
