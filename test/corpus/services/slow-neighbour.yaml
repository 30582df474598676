# Command: run
# Answer: FAIL
# Because: 20/s x 3 s = 60 threads > 20: browse waits for seconds
duration: 90s
nodes:
  app:
    model: service
    params: { threads: 20, operations: { browse: [ compute 3ms ], pay: [ call bank ] } }
  bank: { model: service, params: { operations: [ wait 150ms ] } }
clients:
  users: { target: app, arrivals: poisson(100/s), operations: { browse: 80%, pay: 20% } }
faults:
  - { at: 30s, for: 30s, slow: bank, by: 20 }
expect:
  - p95(users.browse) < 200ms
