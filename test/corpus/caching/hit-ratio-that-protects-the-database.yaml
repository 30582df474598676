# Command: size --vary nodes.cache.params.hitRatio=50%..99%
# Answer: 0.813..0.84
# Because: 70% of 4 cores / 5ms = 560 reads/s; 1 - 560/3000 = 81.3%, plus 3% precision
name: Hit ratio that protects the database
nodes:
  api:
    model: service
    count: 4
    params:
      cores: 4
      operations:
        read: [ compute 1ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
  cache: { model: redis, params: { hitRatio: 90% } }
  db: { model: postgres, count: 1, params: { cores: 4, service: exponential(5ms) } }
clients:
  users: { target: api, arrivals: poisson(3000/s) }
expect:
  - utilisation(db.cores) < 70%
  - p99(users) < 100ms
