question: How many shards do 10,000 operations a second need?
nodes:
  router: { model: partitioning/hot-keys, params: { upstream: shard, mitigation: none } }
  shard: { model: partitioning/shard, count: 4, params: { service: exponential(0.6ms), queueLimit: 1000 } }
clients:
  app: { target: router, arrivals: poisson(10000/s), operations: { read: 90%, write: 10% }, keys: "zipf(1M, 0.8)" }
expect:
  - p99(app) < 15ms
