# yaml-language-server: $schema=../foretell.schema.json
#
# Nine nodes in three zones hold the data, and a tenth coordinates. Each slot (a partition of the keys) has one copy in
# each zone. Each seed has its own hash ring, so the times and sizes below are approximate.
#
# A node fails permanently at 15 s, and is declared dead one second later (`nodeTimeout`). An operation needs all copies
# of its slot, so until then every slot with a copy on that node is unavailable. This affects a third of all slots, and
# their requests wait for about 1 s. The slots then continue with two copies. Restoring the third copy takes another
# 0.7 s, and transfers 3 MiB from the other nodes.
#
# At 35 s a whole zone fails. Every slot loses a copy, so no request succeeds for one second. Restoring three copies in
# the two remaining zones takes 4 s, and transfers 15 MiB. The zone returns at 50 s. Spreading the copies over three
# zones again takes 4 s and transfers 17 MiB, but does not affect clients. No acknowledged write is lost.
#
# With one copy (`--set nodes.store.params.replicas=1`), that node's keys become permanently unavailable. A smaller
# `nodeTimeout` shortens the outages. However, slow nodes are then declared dead more often, and their data has to be
# copied each time.
name: A node is lost, and then a zone
question: How do the failures of a node and of a zone affect clients, and when does every slot have three copies again?
duration: 60s
warmUp: 5s
runs: 3
regions:
  us: { zones: 3 }
nodes:
  store:
    model: partitioning/sharded-store
    count: 10
    params:
      replicas: 3
      slots: 128
      moveRate: 1MiB/s
      valueSize: 4KiB
      service: exponential(500us)
      routing: redirect
      nodeTimeout: 1s
    disk: { sync: 1ms }
network:
  latency: lognormal(p50=0.5ms, p99=3ms)
  zoneLatency: 0.5ms
clients:
  app:
    count: 30
    target: store
    arrivals: poisson(600/s)
    operations: { read: 60%, write: 40% }
    keys: uniform(4000)
    timeout: 300ms
    attempts: unlimited
    deadline: 3s
    balance: by-key
faults:
  - { at: 15s, crash: store/4 }
  - { at: 35s, for: 15s, crash: zone(us-b) }
expect:
  - linearizable(app)
  - invariant(store)
  - availability(app) > 99%
  - max(store.ownerless) < 2s
  - max(store.under-replicated) < 10s
report: [dashboard, leadership, measures, operations]
