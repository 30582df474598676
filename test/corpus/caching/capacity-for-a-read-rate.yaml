# Command: size --vary nodes.cache.params.capacity=10k..1000k
# Answer: 68000..80000
# Because: By the approximation of Che, LRU misses 25 % of these keys with 72,000 entries.
question: How large must the catalogue cache be to keep the database under 2500 reads/s?
nodes:
  api: { model: service, count: 6, params: { cores: 4, operations: { view: [ compute 1ms, call cache.read, if missing: [ call db.read, call cache.fill ] ] } } }
  cache: { model: redis, params: { capacity: 200k } }
  db: { model: postgres, params: { cores: 16, service: 1ms } }
clients:
  users: { target: api, arrivals: poisson(10000/s), keys: "zipf(1000000, 1)" }
expect:
  - request-rate(db) < 2500/s
