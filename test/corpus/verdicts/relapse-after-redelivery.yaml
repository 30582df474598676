# Command: run --no-advice
# Answer: FAIL
# Because: The 1,800 failed jobs return after 15 s, and need 2.7 s of the database, which is then overloaded. Users recover after 20 s.
nodes:
  api: { model: service, count: 2, params: { cores: 4, operations: [ compute 1ms, call db.read, publish jobs ] } }
  db: { model: service, params: { cores: 2, operations: { read: [ compute 1ms ], write: [ compute 1.5ms ] } } }
  jobs: { model: queue, params: { consumers: worker, backoff: 15s } }
  worker: { model: service, count: 4, params: { threads: 100, operations: [ call tax, call db.write ] } }
  tax: { model: service, params: { operations: [ wait 5ms ] } }
clients: { users: { target: api, arrivals: poisson(600/s) } }
faults: [ { at: 30s, for: 3s, fail: tax }, { at: 30s, for: 500ms, pause: api/1 } ]
expect: [ rto(users) < 8s ]
