# yaml-language-server: $schema=../foretell.schema.json
#
# One replica each in Frankfurt, N. Virginia and Tokyo. One-way delays are half the mean round trips between these AWS
# regions, 92, 156 and 232 ms (a table published with relab/hotstuff; rounded), with some jitter. All replicas get each
# request; clients call the replica in their region.
#
# With R = W = 1, the local replica responds within a few ms. One read in twenty is stale, by up to 116 ms (writes are
# rare here). With W = 2, writes take 97 ms (p99 164 ms), and 3 reads in 1000 are stale. With R = 2, reads take equally
# long, and 12 reads in 1000 are stale. Only R + W > N avoids stale reads. With R = W = 2, reads take 96 ms and writes
# take 97 ms. With quorums of three and one, one kind of operation takes 234 ms and the other is local. This pays off if
# nearly all operations are of the local kind.
#
#     foretell sweep scenarios/replication/quorum-wan.yaml
name: Quorums across continents
question: What does a quorum cost across continents, and how many stale reads does it avoid?
duration: 60s
runs: 5
nodes:
  db:
    model: replication/leaderless
    count: 3
    params:
      r: 2
      w: 2
      conflicts: lww
      readRepair: none
      hintedHandoff: false
      antiEntropy: none
      replicaTimeout: 2s
      timeout: 5s
    disk: { sync: exponential(1ms) }
network:
  latency: exponential(500us) # within a region
  links:
    - { from: db/1, to: db/2, latency: 46ms + exponential(1ms), both: true }
    - { from: db/2, to: db/3, latency: 78ms + exponential(1ms), both: true }
    - { from: db/1, to: db/3, latency: 116ms + exponential(1ms), both: true }
clients:
  app:
    count: 6
    target: db
    arrivals: poisson(200/s)
    operations: { read: 80%, write: 20% }
    keys: uniform(40)
    balance: pinned
    timeout: 5s
    until: 55s
    history: false
sweep:
  nodes.db.params.r: [ 1, 2, 3 ]
  nodes.db.params.w: [ 1, 2, 3 ]
expect:
  - availability(app) > 99.9%
  - mean(db.stale) < 20%
  - invariant(db)
report: [ latency-by-variant, measures ]
