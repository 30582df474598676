question: Do sixteen shards carry 12,000 reads a second with a popular key?
nodes:
  router: { model: partitioning/hot-keys, params: { upstream: shard, mitigation: none } }
  shard: { model: partitioning/shard, count: 16, params: { service: exponential(0.5ms), queueLimit: 1000 } }
clients:
  app: { target: router, arrivals: poisson(12000/s), operations: { read: 98%, write: 2% }, keys: "zipf(100k, 1.15)" }
expect:
  - p99(app) < 20ms
