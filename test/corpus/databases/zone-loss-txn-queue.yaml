# Command: run
# Answer: PASS
# Because: a quorum queue and a store of two Raft shards each lose one replica of three. Elections take under a second; 8 x 1 s attempts cover it. Stuck deliveries come back after 5 s.
regions: { us: {} }
nodes:
  jobs: { model: queue, count: 3, params: { consumers: worker, visibilityTimeout: 5s, heartbeatTimeout: 5s } }
  worker:
    model: service
    count: 3
    params: { threads: 20, operations: [ compute 5ms, call db.write ] }
    calls: { db: { timeout: 500ms, attempts: 4 } }
  db: { model: transactions/store, count: 6, params: { replicas: 3 } }
clients:
  app: { target: jobs, arrivals: poisson(20/s), keys: uniform(10k), timeout: 1s, attempts: 8, backoff: constant(200ms) }
faults: [ { at: 20s, for: 40s, outage: zone(us-a) } ]
expect: [ availability(app) > 99%, at-least-once(jobs), lag(worker) < 25s ]
