# Command: run
# Answer: FAIL
# Because: prefetch 2 x 4 workers / 52ms = 154/s < 400/s although 64 threads allow 1230/s; free fix: prefetch 6 to 16
name: Webhook workers with a small prefetch
nodes:
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 1ms, publish hooks ] } }
  hooks: { model: queue, params: { consumers: sender, prefetch: 2 } }
  sender: { model: service, count: 4, params: { cores: 2, threads: 16, operations: [ compute 1ms, wait exponential(49ms) ] } }
clients:
  users: { target: api, arrivals: poisson(400/s) }
expect:
  - lag(hooks) < 3s
