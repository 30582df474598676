# Command: run
# Answer: PASS
# Because: per node 4/s x 1.6Mb = 6.4% per copy. Write: in 1+2.4, out 2.4. Read (1 data + digest): in 0.4, out 1.4. In = out = 3.8 x 6.4 = 24%
nodes:
  db: { model: replication/leaderless, count: 5, bandwidth: 100Mbps, params: { replicas: 3, r: 2, w: 2, conflicts: lww, readRepair: blocking, sendTo: quorum, speculativeRetry: 99%, replicaTimeout: 2s, timeout: 5s, antiEntropy: none } }
clients:
  app: { target: db, arrivals: poisson(40/s), operations: { read: 50%, write: 50% }, keys: uniform(1000), balance: round-robin, requestSize: { write: 200kB }, responseSize: { read: 200kB } }
expect:
  - utilisation(db.network-in) < 30%
  - utilisation(db.network-out) < 30%
