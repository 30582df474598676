# yaml-language-server: $schema=../foretell.schema.json
#
# 10,000 keys are distributed over ten members. With V ring points for each of N members, the members' shares have a
# relative standard error of √((N - 1) / (N V + 1)), or about 1/√V. The dashed line shows this error together with the
# sampling error of the keys.
# - With 4 points per member, the error is 47 %, and the largest share is nearly twice the mean.
# - With 100 points, the error is 10 %, and the largest share is 1.2 times the mean.
# - With 1,000 points, the error is 4 %, and the largest share is 1.07 times the mean.
# Ketama creates its points in groups of four, with the same effect. Bounded loads limit each share to 1.25 times the
# mean. The algorithms without ring points appear below the curves. Their only error is the sampling error of the keys
# (3 %, marked by vertical ticks). The exception is multi-probe hashing, where some members get very few keys and the
# largest share is 1.09 times the mean.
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
