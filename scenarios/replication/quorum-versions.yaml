# yaml-language-server: $schema=../foretell.schema.json
#
# This scenario measures k-staleness (Bailis et al., PVLDB 5(8), 2012, §3.1). A write reaches W of three replicas,
# chosen at random, and is not propagated. A read queries R replicas. With R = W = 1, a read misses the latest version
# with probability 2/3, and misses all of the latest k versions with probability (2/3)^k. So 56 % of reads return one of
# the last two versions, 87 % one of the last five, and 98 % one of the last ten. The simulation agrees with
# `foretell theory k-staleness --n 3 --r 1 --w 1 --k 10`.
#
#     foretell run scenarios/replication/quorum-versions.yaml
#     foretell run scenarios/replication/quorum-versions.yaml --set nodes.db.params.sendTo=all    (all replicas get writes)
name: Versions behind
question: How many versions behind is a read if writes reach one random replica and are not propagated?
duration: 60s
runs: 5
nodes:
  db:
    model: replication/leaderless
    count: 3
    params:
      r: 1
      w: 1
      sendTo: random
      conflicts: lww
      readRepair: none
      hintedHandoff: false
      antiEntropy: none
    disk: { sync: 0ms }
network:
  latency: 0ms
clients:
  app:
    count: 20
    target: db
    arrivals: poisson(1000/s)
    operations: { read: 25%, write: 75% }
    keys: uniform(10)
    balance: random
    timeout: 1s
    history: false
expect:
  - mean(db.stale) > 60%
  - mean(db.within-2) > 50%
  - mean(db.within-10) > 97%
  - invariant(db)
report: [ measures ]
