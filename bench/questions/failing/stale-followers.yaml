question: Do users see their own posts if followers serve the reads?
nodes:
  db: { model: replication/leader-follower, count: 3, params: { replication: async, reads: any } }
network: { latency: "lognormal(p50=1ms, p99=10ms)" }
clients:
  app: { count: 50, target: db, arrivals: poisson(1000/s), operations: { read: 80%, write: 20% }, keys: "zipf(1000, 1)", balance: random }
expect:
  - read-your-writes(app)
  - p99(app) < 50ms
