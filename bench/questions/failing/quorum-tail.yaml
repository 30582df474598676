question: Does one slow replica reach the tail of reads that wait for all three?
nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { r: 3, w: 2, conflicts: lww, service: exponential(0.3ms) }
network: { latency: "lognormal(p50=0.5ms, p99=3ms)" }
clients:
  app: { target: db, arrivals: poisson(800/s), operations: { read: 80%, write: 20% }, keys: uniform(50k), timeout: 1s }
faults:
  - { at: 10s, for: 20s, slow: db/2, by: 6 }
expect:
  - p99(app.read) < 8ms
