# Command: run --no-advice
# Answer: FAIL
# Because: Fan-out waits for the slowest of 20 shards, amplifying a rare tail: each exceeds 150ms 1% of the time, so 1 - 0.99^20 = 18% of requests do (5% allowed).
duration: 30s
nodes:
  api:
    model: service
    count: 1
    params: { cores: 4, threads: 200, operations: [ compute 1ms, call every shards ] }
    calls: { shards: { timeout: 5s, attempts: 1 } }
  shards:
    model: service
    count: 20
    params: { cores: 4, threads: 200, operations: [ "wait lognormal(p50=10ms, p99=150ms)" ] }
clients:
  users: { target: api, arrivals: "poisson(15/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 6s, attempts: 1 }
expect:
  - p95(users) < 150ms
