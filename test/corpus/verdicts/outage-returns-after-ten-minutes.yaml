# Command: run
# Answer: FAIL
# Because: The 3,000 jobs of the outage return after 10 min within 5 s. The database then needs 2.4 of its 2 cores, and reads wait behind up to 400 writes.
nodes:
  api: { model: service, count: 2, params: { cores: 4, operations: [ compute 1ms, call db.read, publish jobs ] } }
  db: { model: service, params: { cores: 2, operations: { read: [ compute 1ms ], write: [ compute 1.5ms ] } } }
  jobs: { model: queue, params: { consumers: worker, backoff: 10min } }
  worker: { model: service, count: 4, params: { threads: 100, operations: [ call tax, call db.write ] } }
  tax: { model: service, params: { operations: [ wait 5ms ] } }
clients: { users: { target: api, arrivals: poisson(600/s) } }
faults: [ { at: 30s, for: 5s, fail: tax } ]
expect: [ p99(users) < 100ms in every 5s ]
