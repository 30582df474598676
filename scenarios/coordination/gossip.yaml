# yaml-language-server: $schema=../foretell.schema.json
#
# A thousand members run SWIM with the settings of Serf. One member crashes, and restarts 27 s later. An
# operator also sends one event to all members.
#
#     foretell sweep scenarios/coordination/gossip.yaml
#
# A suspicion lasts 4 s in a cluster of ten and 12 s in a cluster of a thousand, so detection takes longer as the cluster
# grows. The verdict then reaches all members within about a second. Each member sends only a few messages per second.
name: Gossip among 1,000 nodes
question: How long does it take until all members know that one has crashed?
duration: 35s
runs: 5
nodes:
  cluster: { model: coordination/swim, count: 1000, params: { like: serf@0.9 } }
network: { latency: 'lognormal(p50=1ms, p99=5ms)' }
clients:
  operator: { target: cluster, arrivals: 'trace([1s])', operations: { write: 100% } }
faults:
  - { at: 3s, for: 27s, crash: cluster/1 }
expect:
  - max(cluster.full-detection) < 25s
  - max(cluster.false-positives) < 1
sweep:
  nodes.cluster.count: [ 10, 100, 1000 ]
