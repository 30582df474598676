# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. The clients write 6 MB/s to a disk that transfers 125 MB/s. That is too much, because compaction reads
# and rewrites each record many times. For about 40 minutes the levels absorb the excess and latency is low. Then
# the engine slows writes down. The second command shows that a disk with twice the bandwidth keeps up.
#
#     foretell run scenarios/storage/compaction-stalls.yaml
#     foretell run scenarios/storage/compaction-stalls.yaml --set nodes.db.params.engine.disk.bandwidth=250MB/s
name: Compaction stalls in an LSM tree
question: Does the p99 of writes stay below 100 ms for an hour?
duration: 1h
runs: 1
nodes:
  db:
    model: database
    params:
      engine:
        kind: lsm
        stored: 100GB
        recordSize: 300KB
        cache: 1GiB
        disk: { iops: 3000, bandwidth: 125MB/s, latency: 0.5ms }
clients:
  app: { target: db, arrivals: poisson(20/s), operations: { write: 100% }, keys: uniform(10000), timeout: 10s }
expect:
  - p99(app) < 100ms
