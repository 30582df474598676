# yaml-language-server: $schema=../foretell.schema.json
#
# Two nodes join the store. While slots move to them, three nodes crash in turn: a node that sends slots, a node that
# receives slots, and the coordinator. No acknowledged write is lost, and no operation is executed twice. An interrupted
# move starts again, and a new owner takes over only when its copy is complete. Each key has a single copy, so clients
# must wait for its owner. They wait 1 s for a crashed owner to restart, and 2 ms for a slot to change owners. The whole
# change takes several seconds. Afterwards, two nodes hand over their slots and leave.
name: A node dies during a move
question: What happens if the old owner, the new owner or the coordinator crashes while data is moving?
duration: 30s
runs: 5
nodes:
  store:
    model: partitioning/sharded-store
    count: 7
    params: { initialMembers: 4, slots: 64, moveRate: 20KiB/s, chunk: 8 }
    disk: { sync: 'uniform(0.5ms, 3ms)' }
network:
  latency: lognormal(p50=1ms, p99=5ms)
  duplicate: 1%
  loss: 0.1%
clients:
  app:
    count: 20
    target: store
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 40%, cas: 10% }
    keys: uniform(500)
    timeout: 200ms
    attempts: unlimited
    deadline: 1s
    balance: random
faults:
  - { at: 5s, request: coordinator(store), f: change-membership, nodes: [store/2, store/3, store/4, store/5, store/6, store/7] }
  - { at: 5.3s, for: 1s, crash: 'random(giving(store))', disk: lose }
  - { at: 6.5s, for: 1s, crash: 'random(taking(store))', disk: lose }
  - { at: 7.6s, for: 1s, crash: coordinator(store) }
  - { at: 16s, request: coordinator(store), f: change-membership, nodes: [store/4, store/5, store/6, store/7] }
  - { at: 16.2s, for: 1s, crash: coordinator(store) }
expect:
  - linearizable(app)
  - invariant(store)
  - availability(app) > 90%
  - progress(app) within 2s
report: [dashboard, leadership, measures, operations]
