# yaml-language-server: $schema=../foretell.schema.json
#
# The cost of a lookup is the number of basic steps, such as comparisons, hashes or table reads. It is not a time.
# - Binary search on a ring with 100 points per member takes log2(100 N) steps, which is 17 for 1,000 members.
# - Jump hashing takes 1 + 1/2 + … + 1/N jumps (the dashed line), which is 7.5 for 1,000 members.
# - Rendezvous hashing computes one hash for every member.
# - AnchorHash rehashes until it finds a bucket in use. It has at least 64 buckets, so small clusters need more hashes.
#   Large clusters need 1 + 1/(N + 1) + … + 1/(2 N), or 1.7 hashes.
# - Maglev, a directory and modulo read one table entry.
#
#     foretell sweep scenarios/partitioning/lookup-cost.yaml
name: The cost of a lookup
question: What does it cost to find the owner of a key among N members?
duration: 1ms
runs: 5
nodes:
  keys: { model: partitioning/placement, params: { metrics: cost, partitioner: ring, members: 10, keys: 2000 } }
sweep:
  nodes.keys.params.partitioner:
    [ rendezvous, shuffle, cells, multi-probe, ring, bounded, ketama, range, jump, anchor, maglev, directory, modulo ]
  nodes.keys.params.members: [ 2, 5, 10, 20, 50, 100, 200, 500, 1000 ]
expect:
  - invariant(keys.owned)
report: [ measures-by-value, measures ]
