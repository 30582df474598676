# Command: limit
# Answer: 145..175
# Because: db demand 0.9 x 0.2 x 30 + 0.1 x 46 = 10 ms; 80 % of 2 cores gives 160/s
duration: 1min
nodes:
  wiki:
    model: service
    count: 2
    params:
      operations:
        view: [ compute 2ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        edit: [ compute 2ms, call db.write, call cache.invalidate ]
  cache: { model: redis, params: { hitRatio: 80% } }
  db: { model: postgres, params: { cores: 2, service: { read: 30ms, write: 46ms } } }
clients:
  users: { target: wiki, arrivals: poisson(80/s), operations: { view: 90%, edit: 10% } }
expect:
  - utilisation(db.cores) < 80%
