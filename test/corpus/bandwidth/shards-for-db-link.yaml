# Command: size --vary nodes.cache.count=1..12
# Answer: 7
# Because: each shard holds 1000 of 10k uniform keys. Misses 200/s x (1 - n/10) x 100 kB = 160 Mbps x (1 - n/10) on a 100 Mbps db link: 64 % with 6, 48 % with 7.
nodes:
  api: { model: service, count: 2, params: { cores: 2, operations: { read: [ compute 2ms, call cache ] } }, calls: { cache: { balance: by-key } } }
  cache: { model: caching/cache, count: 2, params: { upstream: db, memory: 100MB, valueSize: 100kB }, price: { node: $50/month } }
  db: { model: postgres, bandwidth: 100Mbps, responseSize: 100kB, params: { cores: 4, service: 3ms } }
clients:
  users: { target: api, arrivals: poisson(200/s), keys: uniform(10k) }
expect:
  - utilisation(db.network-out) < 56%
