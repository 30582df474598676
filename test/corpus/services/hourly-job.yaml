# Command: run --no-advice
# Answer: FAIL
# Because: each hour 600 x 100ms / 2 threads blocks users for 30 s; the 2min duration is before the first batch.
duration: 2min
nodes:
  api: { model: service, params: { cores: 2, threads: 2, operations: { view: [ compute 10ms ], report: [ compute 100ms ] } } }
clients:
  users: { target: api, arrivals: poisson(5/s), operations: { view: 100% } }
  cron: { target: api, arrivals: "every(1h, batch=600)", operations: { report: 100% }, timeout: 5min }
expect: [ p99(users) < 500ms in every 1min ]
