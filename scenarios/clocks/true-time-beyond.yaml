# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. Every clock is assumed to be accurate to 5 ms, and every write waits for 10 ms, but one clock is 30 ms
# ahead. Its writes are acknowledged 20 ms too early, and a following write at another node gets an earlier timestamp. With
# uncertainty: 30ms the run passes, and every write takes 60 ms.
name: TrueTime with a clock beyond its uncertainty
question: What happens to TrueTime if the error of a clock exceeds its bound?
duration: 5s
runs: 3
nodes:
  node: { model: clocks/stamps, count: 5, params: { clock: true-time, uncertainty: 5ms } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app: { count: 20, target: node, arrivals: poisson(200/s), operations: { write: 100% }, balance: random, timeout: 1s, history: false }
faults:
  - { at: 1s, clock: node/1, jump: 30ms }
expect:
  - invariant(node.external-consistency)
report: [ measures ]
