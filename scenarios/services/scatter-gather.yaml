# yaml-language-server: $schema=../foretell.schema.json
#
# A page is as slow as the slowest of fifty shards. The median response of a shard takes 5 ms, but the median page takes
# 45 ms, and the p99 of pages is 182 ms. Three methods reduce the p99 to between 50 and 55 ms:
#
# - Waiting for only 48 shards. The median is then 26 ms, but every page lacks the results of two shards.
# - Hedging a request that takes longer than the shard's p95. (A real system would send it to another replica.) Pages
#   are complete, but shards get 13 % more requests.
# - A timeout of 50 ms for each shard. The median is unchanged, and four pages in ten lack results.
#
#     foretell sweep scenarios/services/scatter-gather.yaml
name: A search that asks fifty shards
question: How slow is a page that needs all of 50 shards, and what makes it faster?
duration: 30s
warmUp: 2s
nodes:
  search:
    model: service
    params:
      operations:
        page: [ call every shards ]
  shards: { model: service, count: 50, params: { operations: [ wait lognormal(p50=5ms, p99=50ms) ] } }
network: { latency: 0.2ms }
clients:
  readers: { target: search, arrivals: poisson(100/s), history: false }
expect:
  - p99(readers) < 250ms
  - availability(readers) > 99%
  - degraded(readers) < 50%
sweep:
  waiting:
    for all: {}
    for 48 of 50: { nodes.search.params.operations.page: [ first 48 of: [ call every shards ] ] }
    with hedges: { nodes.search.calls.shards.hedge: 'percentile(95%, last=100)' }
    for 50 ms at most: { nodes.search.calls.shards.timeout: 50ms, nodes.search.calls.shards.fallback: value(null) }
