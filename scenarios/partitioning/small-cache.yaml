# yaml-language-server: $schema=../foretell.schema.json
#
# Fan et al., "Small cache, big effect", SoCC 2011, show that a cache of O(n log n) entries can balance the load of n
# members for any number of keys. Here an attacker requests a set of keys equally often, without knowing which member
# holds each key. The cache serves some of these keys, and the rest are spread randomly over 100 members. Without a
# cache, an attack on a single key sends all requests to one member. With a cache of 100 entries, the busiest member
# still gets more than twice the mean load. With n ln n = 460 entries, it gets at most 1.3 times the mean, and doubling
# the cache again helps little. Each curve in the chart begins where the requested keys no longer fit into the cache.
#
#     foretell sweep scenarios/partitioning/small-cache.yaml
name: A small cache, a big effect
question: How large must a cache be to protect a cluster from skewed requests?
duration: 1ms
runs: 10
nodes:
  keys: { model: partitioning/placement, params: { metrics: cache, partitioner: rendezvous, members: 100, keys: 1000, cacheKeys: 0 } }
sweep:
  nodes.keys.params.cacheKeys: [ 0, 20, 100, 230, 460, 920 ]
  nodes.keys.params.keys: [ 1, 3, 10, 30, 100, 200, 300, 600, 1000, 2000, 5000, 20000 ]
expect:
  - invariant(keys.owned)
report: [ measures-by-value, measures ]
