# yaml-language-server: $schema=../foretell.schema.json
#
# A number takes eight bytes. A Lamport timestamp is one number and a hybrid timestamp is two, for any number of nodes.
# A vector clock takes 16 bytes for each node that it has an entry for. In a large cluster, the average vector does not
# cover all nodes, because updates take longer to spread. In return for their size, vector clocks detect concurrent
# writes, which become more frequent with more nodes.
#
#     foretell sweep scenarios/clocks/size.yaml
name: The size of timestamps
question: How does the size of timestamps grow with the number of nodes?
duration: 5s
runs: 5
nodes:
  node: { model: clocks/stamps, count: 5, params: { clock: vector } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app: { count: 20, target: node, arrivals: poisson(400/s), operations: { write: 100% }, balance: random, timeout: 1s, until: 4.8s, history: false }
sweep:
  nodes.node.params.clock: [ lamport, hybrid, vector ]
  nodes.node.count: [ 2, 5, 10, 20, 50, 100 ]
expect:
  - invariant(node)
report: [ measures-by-value, measures ]
