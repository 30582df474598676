# Command: run
# Answer: PASS
# Because: Every key keeps two replicas, and at most 24 of the remaining 40 cores are busy.
question: Does a 6-node Cassandra ring with QUORUM serve 10,000/s while one node is down?
nodes:
  db:
    model: replication/leaderless
    count: 6
    params:
      replicas: 3
      r: 2
      w: 2
      conflicts: lww
      sendTo: quorum
      speculativeRetry: 99%
      antiEntropy: none
      cores: 8
      service: { read: exponential(1ms), write: exponential(0.4ms) }
clients:
  app: { target: db, balance: round-robin, timeout: 200ms, attempts: 3, arrivals: poisson(10000/s), operations: { read: 70%, write: 30% }, keys: uniform(1M) }
faults:
  - { at: 20s, crash: db/3 }
expect:
  - availability(app) > 99%
  - p95(app) < 100ms
