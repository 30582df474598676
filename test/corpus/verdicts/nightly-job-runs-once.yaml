# Command: run
# Answer: PASS
# Because: One node starts the job in each period, and nothing stops it.
nodes:
  api: { model: service, params: { cores: 2, schedule: { nightly: 24h }, operations: { read: [ compute 0.3ms ], nightly: [ wait constant(1s) ] } } }
clients:
  users: { target: api, arrivals: poisson(2000/s), operations: { read: 100% } }
expect:
  - p99(users) < 100ms
  - at-least-once-per-period(api.nightly)
