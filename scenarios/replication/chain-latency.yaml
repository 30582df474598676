# yaml-language-server: $schema=../foretell.schema.json
#
# Two linearizable stores keep three copies each, on the same order-preserving network. In the chain, a write passes
# three disks and three links in sequence. In the other store, the leader writes to its disk and its followers in
# parallel, and waits for the slower follower. The chain serves a read directly from its tail, which holds a lease. The
# leader must contact a majority before it serves a read.
name: A chain and a leader, side by side
question: How long does a write take in a chain, and how long with a leader and followers?
duration: 20s
warmUp: 1s
runs: 5
nodes:
  chain: { model: replication/chain, count: 4, disk: { sync: 1ms } }
  group: { model: replication/leader-follower, count: 3, disk: { sync: 1ms } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
  order: fifo
clients:
  along:
    count: 10
    target: chain
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    timeout: 1s
  around:
    count: 10
    target: group
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    timeout: 1s
expect:
  - linearizable(along)
  - linearizable(around)
  - invariant(chain)
  - invariant(group)
  - p50(along.write) < 15ms
  - p50(around.write) < 8ms
report: [latency-percentiles, latency-by-variant, operations]
