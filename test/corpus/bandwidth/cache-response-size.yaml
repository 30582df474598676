# Command: run
# Answer: FAIL
# Because: 80/s x 1.5 MB = 960 Mbit/s, on a link of 200 Mbit/s.
duration: 10s
nodes:
  app: { model: service, params: { operations: [ call redis.read ] } }
  redis:
    model: caching/cache
    params: { hitRatio: 100% }
    responseSize: 1.5MB
network:
  links: [ { from: redis, to: app, bandwidth: 200Mbps } ]
clients:
  users: { target: app, arrivals: poisson(80/s), operations: { read: 100% }, timeout: 2s }
expect:
  - availability(users) > 99%
