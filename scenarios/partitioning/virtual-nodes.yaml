# yaml-language-server: $schema=../foretell.schema.json
#
# Ten members, 10,000 keys. With V points for each of N members, the shares have a standard error of √((N - 1) / (N V +
# 1)), about 1/√V (dashed, including the random error of the keys). With 4 points each it is 47 %, and the largest share
# is nearly twice the mean; with 100 points 10 %, and 1.2 times the mean; with 1,000 points 4 %, and 1.07 times.
# Ketama's points come in fours and have the same effect. Bounded loads limit shares to 1.25 times the mean. Below the
# curves: algorithms without points. They are as even as the keys allow (3 %, vertical ticks), except for multi-probe,
# where some members get very few keys and the largest share is 1.09 times the mean.
#
#     foretell sweep scenarios/partitioning/virtual-nodes.yaml
name: How many virtual nodes
question: How many virtual nodes does a ring need to distribute keys evenly, compared with other algorithms?
duration: 1ms
runs: 20
nodes:
  keys: { model: partitioning/placement, params: { metrics: balance, partitioner: ring, members: 10, keys: 10000 } }
sweep:
  nodes.keys.params.partitioner:
    [ ring, ketama, bounded, multi-probe, range, directory, rendezvous, jump, maglev, anchor, shuffle, cells, modulo ]
  nodes.keys.params.virtualNodes: [ 4, 12, 40, 100, 400, 1000 ]
expect:
  - invariant(keys.owned)
report: [ measures-by-value, measures ]
