# yaml-language-server: $schema=../foretell.schema.json
#
# A query goes to a keyword index, and in parallel to a GPU that embeds queries in batches and then to all 8 shards of a vector
# index. An index that misses its deadline of 80 ms is left out, and the result counts as degraded. A reranker orders the rest.
#
# Every shard receives every query, so it needs 150/s × 10 ms = 1.5 replicas. A core stands for one replica of a shard, which
# assumes that a query goes to the first free replica. Even without queues, the slowest of 8 shards and the keyword index miss
# the deadline for 1 − (1 − e^−8)^9 = 0.3 % of the queries. More replicas cannot lower that share.
#
# Recall and relevance are not simulated. The result says how often an index is missing, but not how good the hits are.
#
#     foretell sweep scenarios/designs/hybrid-search.yaml
#     foretell size scenarios/designs/hybrid-search.yaml --vary nodes.vectors.params.cores=2..6
name: Hybrid search with vectors and keywords
question: How many replicas keep the p99, and how often is a result incomplete?
duration: 30s
warmUp: 2s
operations: { search: read }
nodes:
  api:
    model: service
    count: 2
    params: { operations: [ parallel: [ [ call embedder, call every vectors ], call keywords ], call reranker ] }
    calls:
      vectors: { timeout: 80ms, fallback: value(null) }
      keywords: { timeout: 80ms, fallback: value(null) }
  embedder: { model: service, params: { operations: [ batch(size=16): [ wait 8ms + 0.5ms per item ] ] } }
  vectors: { model: service, count: 8, params: { cores: 3, operations: [ compute exponential(10ms) ] } }
  keywords: { model: service, count: 2, params: { cores: 4, operations: [ compute exponential(10ms) ] } }
  reranker: { model: service, count: 2, params: { cores: 4, operations: [ compute 20ms ] } }
clients:
  users: { target: api, arrivals: poisson(150/s), operations: { search: 100% } }
expect:
  - p99(users) < 118ms
  - degraded(users) < 2%
sweep:
  replicas per shard:
    three: {}
    two: { nodes.vectors.params.cores: 2 }
