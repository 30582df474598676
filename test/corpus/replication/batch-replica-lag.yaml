# Command: run
# Answer: FAIL
# Because: 500 queued writes every 30 s hit the primary within ~0.5 s; the replica applies 50/s, so it lags ~9.5 s, and recovers (33% busy). Remedy: faster apply or throttle the workers.
nodes:
  imports: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 4, operations: [ call db.write ] } }
  db: { model: replication/leader-follower, count: 3, params: { replication: async, applyTime: 20ms, service: 5ms } }
clients:
  cron: { target: imports, arrivals: "every(30s, batch=500)", keys: uniform(100k) }
expect: [ max(db.replication-lag) < 3s, lag(worker) < 5s ]
