# yaml-language-server: $schema=../foretell.schema.json
#
# Five nodes accept writes, timestamp them, and send each to a random peer, which timestamps the message. Clocks are off
# by up to 0, 10 or 100 ms in either direction. TrueTime knows this bound, and its uncertainty is at least 1 ms.
#
#     foretell sweep scenarios/clocks/stamps.yaml
#
# - Wall clocks order events correctly only while the clocks agree. An error of 10 ms is several times the message
#   latency, and gives nearly half of all effects an earlier timestamp than their cause.
# - Lamport, hybrid and vector clocks never have this problem, and no operation has to wait. However, they order only
#   causally related events. Among the pairs of writes where one ended before the other began, a third have Lamport
#   timestamps in the wrong order. Vector clocks correctly report two thirds of these pairs as causally unrelated.
# - Hybrid timestamps need a second number, and stay as close to true time as the wall clocks do. They run slightly
#   ahead, because they follow the fastest clock. While the clocks agree, they also reflect real-time order.
# - Only TrueTime always reflects real-time order, but every write waits for twice the uncertainty (the dashed line in
#   the chart). TrueTime orders effects after their causes without using the timestamps in messages.
name: Guarantees and costs of clocks
question: What does each kind of clock guarantee if clocks differ, and at what cost?
duration: 10s
runs: 10
nodes:
  node: { model: clocks/stamps, count: 5, params: { clock: hybrid } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app: { count: 20, target: node, arrivals: poisson(200/s), operations: { write: 100% }, balance: random, timeout: 1s, until: 9.5s, history: false }
sweep:
  clock:
    wall: { nodes.node.params.clock: wall }
    Lamport: { nodes.node.params.clock: lamport }
    hybrid: { nodes.node.params.clock: hybrid }
    vector: { nodes.node.params.clock: vector }
    TrueTime: { nodes.node.params.clock: true-time }
  skew:
    0 ms: { nodes.node.clock.offset: 0ms, nodes.node.params.uncertainty: 1ms }
    10 ms: { nodes.node.clock.offset: 'uniform(0ms, 10ms)', nodes.node.params.uncertainty: 10ms }
    100 ms: { nodes.node.clock.offset: 'uniform(0ms, 100ms)', nodes.node.params.uncertainty: 100ms }
expect:
  - availability(app) > 99%
observe:
  - invariant(node.clock-condition)
  - invariant(node.concurrency)
  - invariant(node.near-clocks)
  - invariant(node.external-consistency)
report: [ measures-by-value, latency-by-variant, measures ]
