# Command: size --vary nodes.cache.count=2..10 --surviving crash(cache/1)
# Answer: 6
# Because: The database serves 800/s, and a lost shard sends it 4,400/s divided by their number: 880/s with five, and 733/s with six.
nodes:
  api: { model: service, count: 4, params: { cores: 4, operations: { read: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } }, calls: { cache: { timeout: 20ms, fallback: value(null) }, db: { limit: pool(20) } } }
  cache: { model: redis, count: 3, params: { capacity: 100k, ttl: unlimited } }
  db: { model: database, count: 1, params: { cores: 4, service: 5ms } }
clients: { users: { target: api, arrivals: poisson(4400/s), keys: uniform(20k) } }
expect: [ p99(users) < 300ms ]
