# yaml-language-server: $schema=../foretell.schema.json
#
# t-visibility (Bailis et al., PVLDB 5(8), 2012, §3.3), with the delays of LNKD-DISK. At several times after each
# acknowledgement the coordinator reads the key. 40 % of these reads return the write at once, 90 % after 8 ms, 99 %
# after 22 ms, and the last 0.1 % after some 50 ms, because few writes take long on one disk. If writes are as fast as
# reads (LNKD-SSD), 97 % return it at once, and 99.9 % after 2 ms.
#
#     foretell run scenarios/replication/quorum-visibility.yaml
name: When a write becomes visible
question: How long after its acknowledgement does a read return a write, with R = W = 1?
duration: 60s
runs: 5
nodes:
  db:
    model: replication/leaderless
    count: 3
    params:
      r: 1
      w: 1
      conflicts: lww
      readRepair: none
      hintedHandoff: false
      antiEntropy: none
      replicaTimeout: 5s
      timeout: 20s
      probeAfter: [ 0ms, 1ms, 2ms, 5ms, 10ms, 20ms, 50ms, 100ms ]
      writeDelay: mixture(38% pareto(min=1.05ms, shape=1.51), 62% exponential(5.464ms))
      ackDelay: mixture(91.22% pareto(min=0.235ms, shape=10), 8.78% exponential(0.6024ms))
      readDelay: mixture(91.22% pareto(min=0.235ms, shape=10), 8.78% exponential(0.6024ms))
      responseDelay: mixture(91.22% pareto(min=0.235ms, shape=10), 8.78% exponential(0.6024ms))
    disk: { sync: 0ms } # it is part of writeDelay
network:
  latency: 0ms
clients:
  app:
    count: 20
    target: db
    arrivals: poisson(200/s)
    operations: { write: 100% }
    keys: uniform(2000)
    balance: random
    timeout: 20s
    until: 58s
    history: false
expect:
  - availability(app) > 99.9%
  - invariant(db)
report: [ measures ]
