# yaml-language-server: $schema=../foretell.schema.json
#
# Keys moved relative to the minimum, which is 1/N of all keys if one of N members leaves, 1/(N + 1) if one joins, and
# 2/(N + 1) - 1/N if one doubles its weight.
#
# - Consistent hashing moves only the minimum (dashed). Modulo moves N - 1 and N times as much, nearly all keys.
# - Maglev moves slightly more, depending on the entries of its table (10,007) per member: 7 % with 10 members, 2.7
#   times as much with 100.
# - Ketama changes the points of all members if one doubles its weight: 1.8 times as much with 10 members, 5 times with
#   100.
# - Range splits one member's range for a new one. It moves half as much, and does not relieve the other members.
# - Algorithms without weights are missing in the last panel.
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
