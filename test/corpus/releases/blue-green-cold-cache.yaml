# Command: run
# Answer: FAIL
# Because: warm local caches hit 100 %. Blue-green switches to empty ones: 200/s x 20 ms = 4 cores of 2, until half of 4 x 2000 entries are filled (about 40 s). db connections overflow. Remedy: more db cores or a slow rollout.
nodes:
  api:
    model: caching/service
    count: 4
    lifecycle: { start: 5s }
    params: { cores: 2, upstream: db, capacity: 5000, operations: [ compute 2ms, call db ] }
    versions: { v2: {} }
  db: { model: postgres, params: { cores: 2, service: 20ms } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 30s, strategy: blue-green, bake: 30s } }
clients:
  users: { target: api, arrivals: poisson(200/s), operations: { read: 100% }, keys: uniform(2000) }
expect:
  - p99(users) < 300ms in every 10s
