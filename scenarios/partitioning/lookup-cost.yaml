# yaml-language-server: $schema=../foretell.schema.json
#
# Operations are counted, not timed: points compared, members hashed, entries read, jumps made. Binary search on a ring
# with 100 points per member takes log2(100 N) steps: 17 for 1,000 members. Jump takes 1 + 1/2 + … + 1/N jumps (dashed):
# 7.5. Rendezvous hashes every member. AnchorHash repeats until it finds a bucket in use; it has at least 64 buckets, so
# more members mean fewer hashes: 1 + 1/(N + 1) + … + 1/(2 N), or 1.7. Maglev, a directory and modulo read one entry.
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
