# Command: run --no-advice
# Answer: FAIL
# Because: users 20/s x 10ms = 20 %. At 30, 60 and 90 s, 100 jobs of 40 ms hold the one thread for 4 s; queue peaks at 100 and is gone
#   after 5 s. 15 % of users wait 0-4 s: p99 3.7 s, p50 10 ms, mean 310 ms. Utilisation 32 %. cron 3/s, p50 2 s, max 4 s. No errors.
duration: 100s
nodes:
  api: { model: service, params: { cores: 1, threads: 1, operations: { view: [ compute 10ms ], export: [ compute 40ms ] } } }
clients:
  users: { target: api, arrivals: constant(20/s), operations: { view: 100% }, timeout: 10s }
  cron: { target: api, arrivals: "every(30s, batch=100)", operations: { export: 100% }, timeout: 10s }
expect:
  - p99(users) < 1s
  - max(cron) < 5s
  - utilisation(api.cores) < 40%
