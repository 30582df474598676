# yaml-language-server: $schema=../foretell.schema.json
#
# The chart shows how many keys move, relative to the minimum. The minimum is 1/N of all keys if one of N members
# leaves, 1/(N + 1) if a member joins, and 2/(N + 1) - 1/N if a member doubles its weight.
#
# - Consistent hashing moves only the minimum (the dashed line). Modulo moves nearly all keys, which is N - 1 or N times
#   the minimum.
# - Maglev moves more than the minimum, because its table has only 10,007 entries. It moves 7 % more with 10 members,
#   and 2.7 times the minimum with 100 members.
# - Ketama changes the ring points of all members if one member doubles its weight. It moves 1.8 times the minimum with
#   10 members, and 5 times the minimum with 100 members.
# - Range partitioning gives a new member half of one existing range. It moves only half the minimum, because it does
#   not reduce the load of the other members.
# - The last panel omits the algorithms that do not support weights.
#
#     foretell sweep scenarios/partitioning/disruption.yaml
name: One of them leaves
question: How many keys move needlessly when one of N members leaves, joins or doubles its weight?
duration: 1ms
runs: 5
nodes:
  keys: { model: partitioning/placement, params: { metrics: movement, partitioner: ring, members: 10, keys: 10000, tableSize: 10007 } }
sweep:
  nodes.keys.params.partitioner:
    [ modulo, maglev, bounded, ketama, ring, multi-probe, rendezvous, jump, anchor, directory, range, shuffle, cells ]
  nodes.keys.params.members: [ 2, 5, 10, 20, 50, 100 ]
expect:
  - invariant(keys.owned)
report: [ measures-by-value, measures ]
