# Command: limit
# Answer: 74..84
# Because: 5 queries x 4 ms = 20 ms; 80 % of 2 cores at 80/s
duration: 30s
nodes:
  api: { model: service, params: { operations: [ compute 1ms, repeat 5: [ call db.read ] ] } }
  db: { model: postgres, params: { cores: 2, service: 4ms } }
clients:
  users: { target: api, arrivals: poisson(20/s) }
expect:
  - utilisation(db.cores) < 80%
