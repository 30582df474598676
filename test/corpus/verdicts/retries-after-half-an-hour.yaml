# Command: run
# Answer: FAIL
# Because: The 50 % of the cores that sync uses become 50 % / 0.6 = 83 % with its retries, and users need another 10 %.
nodes:
  api: { model: service, count: 2, params: { cores: 4, operations: [ compute 200ms, fail 40% ] } }
clients:
  sync: { target: api, arrivals: poisson(20/s), attempts: 10, backoff: "constant(30min)", deadline: 24h, timeout: 30s }
  users: { target: api, arrivals: poisson(4/s), timeout: 30s }
expect: [ utilisation(api) < 80% ]
