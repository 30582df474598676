# yaml-language-server: $schema=../foretell.schema.json
#
#     foretell sweep scenarios/partitioning/resharding.yaml
#
# When the new node joins, ideally a sixth of the keys (17 %) move, all of them to the new node. With `modulo`, five in
# six keys (83 %) move, between all nodes. Each node sends 40 KiB per second, so moving this 1.0 MiB takes seven
# seconds. The hash ring of seed 1 moves 14 % of the keys in 1.5 s. Clients keep calling a key's old owner until it redirects
# them. This happens 400 times with modulo, and less often with a ring. All responses are correct, and a slot is rarely
# without an owner for more than 3 ms.
#
# The algorithm that moves the fewest keys does not always have the lowest tail latency, because 256 slots are too few
# for an even distribution. With a ring or rendezvous hashing, the share of each node differs from seed to seed. The
# nodes with the most slots then determine the tail latency.
name: Resharding under load
question: How many keys move when a node joins, and how are clients affected, by modulo and by consistent hashing?
duration: 16s
# The change begins at 6 s. Metrics cover the three seconds before it, and everything after.
warmUp: 3s
runs: 3
nodes:
  store:
    model: partitioning/sharded-store
    count: 7
    params:
      partitioner: ring
      initialMembers: 5
      slots: 256
      moveRate: 40KiB/s
      service: exponential(2.5ms)
      moveService: 3ms
      chunk: 64
      routing: redirect
    disk: { sync: 1ms }
network:
  latency: lognormal(p50=0.5ms, p99=3ms)
clients:
  app:
    count: 50
    target: store
    arrivals: poisson(1000/s)
    operations: { read: 60%, write: 40% }
    keys: uniform(1000)
    timeout: 300ms
    attempts: unlimited
    deadline: 1s
    balance: by-key
faults:
  - { at: 6s, request: coordinator(store), f: change-membership, nodes: 'others(store/1)' }
expect:
  - linearizable(app)
  - invariant(store)
  - availability(app) > 99%
  - p99(app) < 200ms
observe:
  - mean(store.moved) < 25%
  - max(store.change) < 3s
sweep:
  nodes.store.params.partitioner: [modulo, ring, jump, maglev, rendezvous]
report: [moves, latency-by-variant, dashboard, leadership, measures]
