# Command: limit
# Answer: 210..300
# Because: 50% misses, 3 data nodes x 50 IOPS, ~1 I/O per read: 300/s at most; the fullest shard a bit earlier. Bottleneck: disk.
nodes:
  api: { model: service, params: { operations: { read: [ call cache.read, if missing: [ call kv.read, call cache.fill ] ] } } }
  cache: { model: redis, params: { hitRatio: 50% } }
  kv:
    model: partitioning/sharded-store
    count: 4
    params: { partitioner: modulo, engine: { kind: b-tree, stored: 500GB, cache: 1GB, disk: { iops: 50 } } }
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(1M) }
expect: [ p99(users) < 1s ]
