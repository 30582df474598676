# Command: run
# Answer: FAIL
# Because: The crash is long over when the job holds both cores for 3 s, which is 30 % of a window.
duration: 20s
nodes:
  api: { model: service, params: { cores: 2, operations: { read: [ compute 0.3ms ], heavy: [ parallel: [ compute constant(3s), compute constant(3s) ] ] } } }
  cron: { model: service, params: { schedule: { nightly: 24h }, operations: { nightly: [ call api.heavy ] } }, calls: { api: { timeout: 10s } } }
clients:
  users: { target: api, arrivals: poisson(2000/s), operations: { read: 100% } }
faults:
  - { at: 10s, for: 15s, crash: cron }
expect:
  - p99(users) < 100ms in every 10s
