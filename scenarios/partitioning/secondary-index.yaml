# yaml-language-server: $schema=../foretell.schema.json
#
# One in a hundred responses of a shard is slow. A query of a local index waits for all n shards, so it is slow with
# probability 1 - 0.99^n. That is 1 % for one shard, 9.6 % for 10 and 63 % for 100 (the dashed line). A query of a
# global index needs only one shard, but each write then goes to two shards.
#
#     foretell sweep scenarios/partitioning/secondary-index.yaml
name: A secondary index, local or global
question: If each shard indexes its own rows, how does query latency grow with the number of shards?
duration: 12s
runs: 5
nodes:
  router: { model: partitioning/secondary-index, params: { upstream: shard, index: local, slowAfter: 30ms } }
  shard:
    model: queueing/station
    count: 10
    params: { servers: unlimited, service: "mixture(99% uniform(1ms, 5ms), 1% uniform(50ms, 80ms))" }
network:
  latency: 200us
clients:
  app: { count: 20, target: router, arrivals: poisson(100/s), until: 10s, operations: { read: 80%, write: 20% }, keys: uniform(1000), timeout: 2s, history: false }
sweep:
  nodes.router.params.index: [ local, global ]
  nodes.shard.count: [ 1, 2, 5, 10, 20, 50, 100 ]
expect:
  - availability(app) > 99%
  - max(app) < 200ms
report: [ measures-by-value, latency-against-load, measures ]
