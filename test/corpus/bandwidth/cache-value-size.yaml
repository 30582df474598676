# Command: run
# Answer: FAIL
# Because: 50/s x 800 kB = 320 Mbit/s, on a link of 100 Mbit/s.
duration: 10s
nodes:
  app:
    model: service
    count: 1
    params: { operations: [ compute 1ms, call redis, if missing: [ call db, call redis.fill ] ] }
  redis:
    model: caching/cache
    params: { like: redis, valueSize: 800kB }
  db: { model: database }
network:
  links: [ { from: redis, to: app, bandwidth: 100Mbps } ]
clients:
  users: { target: app, balance: round-robin, arrivals: poisson(50/s), operations: { read: 100% }, keys: uniform(10), timeout: 2s }
expect:
  - availability(users) > 99%
