# Command: run --no-advice --seed 101
# Answer: FAIL
# Because: 15 s after the fault, 1,800 jobs return. In 1 - exp(-1,800 x 0.02 %) = 30 % of the runs, one blocks the database for 1 s.
nodes:
  api: { model: service, count: 2, params: { cores: 4, operations: [ compute 1ms, call db.read, publish jobs ] } }
  db: { model: service, params: { cores: 1, operations: { read: [ compute 0.3ms ], rebuild: [ compute 1s ] } } }
  jobs: { model: queue, params: { consumers: worker, backoff: 15s } }
  worker:
    model: service
    count: 4
    params: { threads: 100, operations: [ call tax, if redelivered: [ by chance: { 0.02%: [ call db.rebuild ] } ] ] }
  tax: { model: service, params: { operations: [ wait 5ms ] } }
clients: { users: { target: api, arrivals: poisson(600/s) } }
faults: [ { at: 30s, for: 3s, fail: tax } ]
expect: [ p99(users) < 200ms in every 1s ]
