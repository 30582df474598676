# yaml-language-server: $schema=../foretell.schema.json
#
# At the peak, users type 1,500 keystrokes per second. The edge cache answers 60 % of them, mostly short prefixes, which leaves
# 600/s for the index. A look-up in a trie takes nearly as long in one shard as in the whole index.
#
# With a full copy on each node, the look-ups need 600/s × 2.5 ms = 1.5 of the 4 cores. The same budget buys six shards with
# less memory. Every shard receives every prefix, so it needs 600/s × 2 ms = 1.2 cores, but it has only one. More shards
# therefore add no capacity.
#
#     foretell sweep scenarios/designs/autocomplete.yaml
name: Search autocomplete
question: For the same budget, should each node hold a copy of the whole index, or one shard of it?
operations: { suggest: read }
nodes:
  edge: { model: caching/http-proxy, params: { upstream: api, hitRatio: 60% } }
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 0.5ms, call index ] }, price: { node: $60/month } }
  index:
    model: service
    count: 4
    params: { cores: 1, operations: [ compute exponential(2.5ms) ] }
    price: { node: $120/month } # memory for the whole index
network:
  latency: 0.25ms
  links: [ { from: typists, to: edge, latency: 10ms }, { from: edge, to: api, latency: 15ms } ]
clients:
  typists: { target: edge, arrivals: "daily(500/s, peak=3)", operations: { suggest: 100% }, keys: "zipf(10M, 1)" }
expect:
  - p99(typists) < 100ms
  - cost < $650/month
sweep:
  index:
    4 full copies: {}
    6 shards:
      nodes.api.params.operations: [ compute 0.5ms, call every index ]
      nodes.index.count: 6
      nodes.index.params.operations: [ compute exponential(2ms) ]
      nodes.index.price.node: $80/month
