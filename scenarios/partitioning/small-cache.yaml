# yaml-language-server: $schema=../foretell.schema.json
#
# Fan et al., "Small cache, big effect", SoCC 2011: a cache of O(n log n) entries in front of n members is sufficient
# for any number of keys. An attacker who does not know the assignment of keys requests some number of keys equally
# often, so that the cache serves some and the others are distributed at random. Of 100 members one gets all requests
# for a single key. With a cache of 100 entries the busiest member still gets more than twice the mean; with n ln n =
# 460 entries at most 1.3 times the mean, and twice as many entries help little. To the left of the beginning of a curve
# the cache contains all requested keys.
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
