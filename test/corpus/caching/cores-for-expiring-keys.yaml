# Command: size --vary nodes.db.params.cores=2..16
# Answer: 9
# Because: 300 misses a second x 20 ms = 6 cores, which is 75 % of eight and 67 % of nine.
nodes:
  cache: { model: caching/cache, params: { upstream: db, capacity: 200k, ttl: 5min } }
  db: { model: database, count: 1, params: { cores: 4, service: 20ms } }
clients: { users: { target: cache, arrivals: poisson(3000/s), operations: { read: 100% }, keys: uniform(100k) } }
expect: [ utilisation(db.cores) < 70% ]
