# Command: run
# Answer: asks for clients.users.keys
# Because: With ten keys nearly all reads hit, and with a million nearly none do.
duration: 30s
nodes:
  api: { model: service, params: { cores: 2, operations: [ compute 1ms, call cache, if missing: [ call db, call cache.fill ] ] } }
  cache: { model: caching/cache, params: { capacity: 1000 } }
  db: { model: database, params: { cores: 1, service: 20ms } }
clients:
  users: { target: api, arrivals: poisson(200/s), operations: { read: 100% } }
expect:
  - p99(users) < 50ms
