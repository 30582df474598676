# The write path of a chat at three times its capacity. Backlogs grow at the database, the outbox and a log.
name: Chat write path, without delivery to the gateways
question: How many pods do we need, and what do they cost?
duration: 4s
warmUp: 1s
regions: { us: {} }
network:
  latency: lognormal(p50=0.15ms, p99=0.6ms)
  price: { betweenZones: $0.02/GB }
nodes:
  gateway:
    model: service
    count: 18
    params:
      cores: 1
      operations:
        send: [ compute 0.15ms, call chat.send ]
    calls: { chat: { timeout: 1s } }
    price: { node: $0.025/h }
  chat:
    model: service
    count: 6
    params:
      cores: 1
      operations:
        send: [ compute exponential(0.5ms), call postgres.write, publish kafka ]
    calls: { postgres: { timeout: 1s }, kafka: { timeout: 1s } }
    price: { node: $0.045/h }
  postgres:
    model: database
    count: 3
    params: { cores: 8, service: exponential(0.6ms), maxConnections: 60, queueLimit: 5000, replication: semi-sync, outbox: cdc, upstream: cdc }
    price: { node: $700/month }
  kafka: { model: streaming/log, count: 3, params: { partitions: 48, requiredAcks: all, minInsyncReplicas: 2 }, price: { node: $300/month } }
  cdc: { model: streaming/log, count: 3, params: { partitions: 12 } }
  fanout:
    model: streaming/consumer
    count: 6
    params: { log: kafka, cores: 1, handlers: 8, operations: [ compute 0.1ms, call redis.publish ] }
    calls: { redis: { timeout: 1s } }
    price: { node: $0.045/h }
  redis:
    model: service
    count: 3
    params: { kind: cache, cores: 1, operations: { publish: [ compute 0.08ms, wait 1.5ms ] } }
    price: { node: $150/month }
  indexer:
    model: streaming/consumer
    count: 3
    params: { log: cdc, handlers: 4, operations: [ call search.bulk ] }
    calls: { search: { timeout: 1s } }
  search: { model: service, count: 3, params: { cores: 4, operations: [ compute 0.25ms ] }, price: { node: $250/month } }
clients:
  users:
    count: 180
    target: gateway
    arrivals: poisson(9000/s)
    operations: { send: 100% }
    keys: zipf(50k, 0.8)
    balance: sticky
    timeout: 1s
expect:
  - p99(users) < 100ms
  - p99(fanout.done) < 200ms
  - p99(indexer.done) < 5s
