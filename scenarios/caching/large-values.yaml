# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. The CPU of Redis is idle, but 160/s × 90 % × 800 kB = 922 Mbit/s nearly fill its network card.
#
#     foretell run scenarios/caching/large-values.yaml --set nodes.redis.count=2
name: Large values in Redis
question: Can one Redis node serve 160 values of 800 kB a second?
nodes:
  api:
    model: service
    count: 4
    params: { operations: [ compute 2ms, call redis, if missing: [ call db, call redis.fill ] ] }
  redis: { model: caching/cache, bandwidth: 1Gbps, params: { hitRatio: 90% } }
  db: { model: database }
clients:
  users: { target: api, arrivals: poisson(160/s), operations: { read: 100% }, responseSize: 800kB }
expect:
  - p99(users) < 60ms
