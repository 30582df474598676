# yaml-language-server: $schema=../foretell.schema.json
#
# A lookup in an LSM tree visits the sorted runs from the newest to the oldest. Without Bloom filters, it reads a block
# of each run that it visits, unless the block is cached. With 10 bits per key, it skips 99 % of the runs that do not
# have the key, so it needs about one read.
#
#     foretell sweep scenarios/storage/bloom-filters.yaml
name: Reads with and without Bloom filters
question: How much do Bloom filters reduce the disk reads and the latency of lookups?
duration: 20s
runs: 3
nodes:
  db:
    model: database
    params:
      service: 100us
      engine:
        kind: lsm
        stored: 100GB
        recordSize: 1KB
        cache: 256MB
        bloomBitsPerKey: 10
        disk: { iops: 3000, bandwidth: 125MB/s, latency: 0.5ms }
clients:
  app: { target: db, arrivals: poisson(500/s), operations: { read: 100% }, keys: uniform(10000) }
expect:
  - p99(app) < 25ms
sweep:
  nodes.db.params.engine.bloomBitsPerKey: [ 0, 2, 5, 10 ]
