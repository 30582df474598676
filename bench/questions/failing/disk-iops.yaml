question: Does a volume with 3,000 IOPS carry the writes?
nodes:
  db:
    model: database
    params:
      cores: 8
      service: 0.3ms
      engine: { kind: b-tree, stored: 500GB, recordSize: 1kB, cache: 16GB, disk: { iops: 3000, bandwidth: 125MB/s, latency: 0.7ms } }
clients:
  app: { target: db, arrivals: poisson(2200/s), operations: { read: 40%, write: 60% }, keys: uniform(100M) }
expect:
  - p99(app) < 50ms
