# yaml-language-server: $schema=../foretell.schema.json
#
# Five nodes accept writes, timestamp them, and send each to a random peer, which timestamps the message. Clocks are off
# by up to 0, 10 or 100 ms in either direction. TrueTime knows this bound, and its uncertainty is at least 1 ms.
#
#     foretell sweep scenarios/clocks/stamps.yaml
#
# - Wall clocks are correct while they agree. With 10 ms, several times the latency of a message, nearly half of all
#   effects have an earlier timestamp than their cause.
# - Lamport, hybrid and vector clocks never have this problem, whatever the clocks do, and no operation waits. But they
#   only order causally related events: a third of the pairs of writes in which one completed before the other began
#   have Lamport times in the wrong order. Vectors report two thirds of these pairs as concurrent, which is correct.
# - Hybrid timestamps take a second number and are as close to true time as the clocks, slightly ahead because they
#   follow the fastest clock. While clocks agree they also give the order in time.
# - Only TrueTime always gives the order in time, but every write waits for twice the uncertainty (dashed). Effects are
#   ordered without reading the timestamps of messages.
name: What clocks keep and cost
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
