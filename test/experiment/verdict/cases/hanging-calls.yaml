# FAIL: 0.6 calls a second hang for 30 min, so 100 threads are gone after 167 s. About 1,080 are busy in the steady state.
duration: 60s
warmUp: 5s
nodes:
  api: { model: service, params: { threads: 100, operations: [call ext] }, calls: { ext: { timeout: 1h } } }
  ext: { model: service, params: { cores: 2, operations: [by chance: { 2%: [wait 30min], 98%: [wait 10ms] }] } }
clients:
  users: { target: api, arrivals: poisson(30/s), timeout: 2s }
expect: ["availability(users) > 95%"]
