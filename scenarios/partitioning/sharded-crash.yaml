# yaml-language-server: $schema=../foretell.schema.json
#
# Two nodes join. During the change a node that sends copies crashes, then one that receives some, then the coordinator.
# No acknowledged write is lost, and no operation is executed twice: an interrupted copy starts again in another view,
# and a view becomes valid only when its holders are complete. There is a single copy of each key, so clients wait for
# its owner: for 1 s if the owner crashed, which is as long as it is down, and for 2 ms if the slot moves. The whole
# change takes 5 s. Then two nodes leave, after handing over their slots.
name: A node dies during a move
question: What does a crash in the middle of a move cost, at the old owner, the new one and the coordinator?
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
  - { at: 7.5s, for: 1s, crash: 'random(taking(store))', disk: lose }
  - { at: 8.6s, for: 1s, crash: coordinator(store) }
  - { at: 16s, request: coordinator(store), f: change-membership, nodes: [store/4, store/5, store/6, store/7] }
  - { at: 16.2s, for: 1s, crash: coordinator(store) }
expect:
  - linearizable(app)
  - invariant(store)
  - availability(app) > 90%
  - progress(app) within 2s
report: [latency-over-time, leadership, measures, operations]
