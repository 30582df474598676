# Command: run
# Answer: FAIL
# Because: 40 s after the job, its consumer holds both cores for 3 s, which is 30 % of a window.
nodes:
  api: { model: service, params: { cores: 2, operations: { read: [ compute 0.3ms ], nightly: [ parallel: [ compute constant(3s), compute constant(3s) ] ] } } }
  q: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ wait constant(40s), call api.nightly ] }, calls: { api: { timeout: 10s } } }
  cron: { model: service, params: { schedule: { nightly: 24h }, operations: { nightly: [ publish q ] } } }
clients:
  users: { target: api, arrivals: poisson(2000/s), operations: { read: 100% } }
duration: 20s
expect:
  - p99(users) < 100ms in every 10s
