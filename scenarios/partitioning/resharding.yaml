# yaml-language-server: $schema=../foretell.schema.json
#
#     foretell sweep scenarios/partitioning/resharding.yaml
#
# Ideally a sixth of the keys moves (17 %), all to the new node. With `modulo` five in six keys move (83 %), between all
# nodes: at 40 KiB per second from each node, 1.0 MiB takes seven seconds. With a ring 140 KiB take less than one.
# Clients look up owners themselves, and call the old owner until it redirects them: 400 times with modulo, 45 times
# with a ring. All responses are correct, and slots are rarely without an owner for more than 3 ms.
#
# The algorithm that moves the least does not always have the shortest tail. 256 slots are few for an even distribution:
# with rendezvous hashing the new node gets a tenth of the slots instead of a sixth, and the members with too many slots
# determine the tail latency.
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
report: [moves, latency-by-variant, latency-over-time, leadership, measures]
