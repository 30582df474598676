# Command: size --vary nodes.cache.params.capacity=1..16
# Answer: 7
# Because: a cache of n of the 10 keys leaves 10/s x (1 - n/10) x 100 kB on 10 Mbps: 32 % with 6, 24 % with 7. From 10 on, no request reaches db.
nodes:
  cache: { model: caching/cache, params: { upstream: db, capacity: 5, valueSize: 100kB } }
  db: { model: postgres, bandwidth: 10Mbps, responseSize: 100kB }
clients:
  users: { target: cache, arrivals: poisson(10/s), operations: { read: 100% }, keys: uniform(10) }
expect:
  - utilisation(db.network-out) < 27%
