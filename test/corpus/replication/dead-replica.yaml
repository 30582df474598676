# Command: run
# Answer: PASS
# Because: five minutes after the crash, no coordinator asks the dead replica, so a read takes two round trips.
duration: 6min
warmUp: 5min
nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { sendTo: quorum, conflicts: lww, replicaTimeout: 2.5s, timeout: 5s }
clients:
  app: { target: db, arrivals: poisson(20/s), operations: { read: 100% }, timeout: 12s, balance: round-robin, reconnect: constant(10s), attempts: 2 }
faults:
  - { at: 10s, crash: db/3, pinned: true }
expect:
  - p90(app) < 50ms
