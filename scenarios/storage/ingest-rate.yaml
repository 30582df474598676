# yaml-language-server: $schema=../foretell.schema.json
#
# For each record, a B-tree reads a page and later writes it back, so the IOPS of the disk limit it. An LSM tree writes
# sequentially, but rewrites each record many times, so the bandwidth limits it.
#
#     foretell limit scenarios/storage/ingest-rate.yaml
#     foretell limit scenarios/storage/ingest-rate.yaml --set nodes.db.params.engine.kind=lsm
name: Ingest rate by storage engine
question: How many writes per second does the disk sustain?
duration: 20s
nodes:
  db:
    model: database
    params:
      service: 0.1ms
      engine:
        kind: b-tree
        stored: 100GB
        recordSize: 1kB
        cache: 8GB
        disk: { iops: 1000, bandwidth: 40MB/s, latency: 0.5ms }
    disk: { sync: 0ms }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(300/s)
    operations: { write: 100% }
    keys: uniform(100k)
expect:
  - p99(app) < 200ms
