# yaml-language-server: $schema=../foretell.schema.json
#
# Three replicas, which all get each request; the first R or W responses count. The delays are those of LNKD-DISK, a fit
# to a production system with spinning disks (Bailis et al., PVLDB 5(8), 2012, table 3): W is slow, the others are fast.
# At several times after each acknowledgement its coordinator reads the key, and returns the write or not.
#
# With R + W > N every read returns the write at once. The price is the latency of the slower of two or three replicas:
# with R = 2 reads take 1.6 instead of 0.65 ms (p99.9), with W = 2 writes take 21 instead of 11 ms. R = 2 alone already
# helps: 99.9 % of reads return the write after 14 ms, instead of 50 ms.
#
#     foretell sweep scenarios/replication/quorum-price.yaml
name: What quorums cost
question: What is the benefit of R + W > N, and what does it cost in latency?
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
      probeAfter: [ 0ms, 1ms, 2ms, 5ms, 10ms, 20ms, 50ms ]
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
    arrivals: poisson(400/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(20000)
    balance: random
    timeout: 20s
    until: 58s
    history: false
sweep:
  nodes.db.params.r: [ 1, 2, 3 ]
  nodes.db.params.w: [ 1, 2, 3 ]
expect:
  - availability(app) > 99.9%
  - p99(app.read) < 5ms
  - p50(app.write) > 800us
  - invariant(db)
report: [ t-visibility, latency-by-variant ]
