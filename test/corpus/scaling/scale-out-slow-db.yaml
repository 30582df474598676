# Command: run
# Answer: FAIL
# Because: 50 % of 240/s miss: 120/s x 20 ms = 2.4 db cores of 2. The scaler adds api nodes on concurrency up to 8, which cannot help; 8 x 20 connections exceed 100. 20/240 = 8 % fail. Remedy: db cores 3 or 4.
nodes:
  api:
    model: service
    count: 2
    lifecycle: { start: 10s }
    params: { cores: 2, operations: { view: [ compute 3ms, call cache.read, if missing: [ call db.read, call cache.fill ] ] } }
    calls: { db: { limit: pool(20) } }
  cache: { model: redis, params: { hitRatio: 50% } }
  db: { model: postgres, params: { cores: 2, service: 20ms } }
  hpa: { model: autoscaler, params: { group: api, min: 2, max: 8, metric: concurrency(api), target: 5 } }
clients:
  users: { target: api, arrivals: "ramp(100/s, 240/s, over=30s)" }
expect:
  - error-rate(users) < 1%
  - p99(users) < 500ms
