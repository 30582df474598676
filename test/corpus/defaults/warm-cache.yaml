# Command: run
# Answer: PASS
# Because: The cache holds 90 % of the keys, so the database gets 50/s x 10 ms = 50 % load. Behind an empty cache it would get 500 %.
duration: 20s
nodes:
  api: { model: service, params: { operations: [ call cache, if missing: [ call db, call cache.fill ] ] } }
  cache: { model: redis, params: { capacity: 90k } }
  db: { model: postgres, params: { cores: 1, service: 10ms } }
clients:
  users: { target: api, arrivals: poisson(500/s), keys: uniform(100k) }
expect:
  - p99(users) < 100ms
