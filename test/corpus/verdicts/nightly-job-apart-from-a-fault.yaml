# Command: run
# Answer: PASS
# Because: The fault alone needs 1.5 of the 2 cores, and the job alone 1.6. They are a day apart.
duration: 20s
nodes:
  api: { model: service, params: { cores: 2, schedule: { nightly: 24h }, operations: { read: [ compute 0.3ms ], nightly: [ compute constant(8s) ] } } }
clients:
  users: { target: api, arrivals: poisson(2000/s), operations: { read: 100% } }
faults:
  - { at: 10s, for: 20s, slow: api, by: 2.5, pinned: true }
expect:
  - p99(users) < 100ms in every 10s
