# FAIL: 30/s x 55 ms / 2 = 82.5 %. No job reaches db in the first 20 s.
duration: 60s
warmUp: 5s
nodes:
  api: { model: messaging/queue, params: { consumers: workers, prefetch: 100 } }
  workers: { model: service, params: { threads: 1000, operations: [wait 20s, call db] }, count: 8 }
  db: { model: service, params: { cores: 2, operations: [compute 55ms] } }
clients:
  users: { target: api, arrivals: poisson(30/s) }
expect: ["utilisation(db) < 70%"]
