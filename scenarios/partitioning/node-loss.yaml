# yaml-language-server: $schema=../foretell.schema.json
#
# Nine nodes in three zones, with one copy of each slot in each zone.
#
# A node fails permanently at 15 s. For one second, until it is declared dead (`nodeTimeout`), its slots are not served,
# and neither are those of which it held a copy, because an operation needs all copies. These are a third of all slots,
# whose requests wait for up to 1.2 s. Then they continue with two copies. The third copy is restored 0.7 s later, with
# 3 MiB from all other nodes.
#
# At 35 s a zone fails, and with it a copy of every slot, so no request succeeds for one second. After another 4 s
# and 15 MiB all slots have three copies, in two zones. When the third zone returns at 50 s, 17 MiB distribute every
# slot over three zones within 4 s, without an effect on clients. No acknowledged write is lost.
#
# With one copy (`--set nodes.store.params.replicas=1`) the requests for one key in eight never succeed again. A
# smaller `nodeTimeout` shortens the outages, but slow nodes are then more often declared dead, each of which costs a
# copy.
name: A node is lost, and then a zone
question: How do the failures of a node and of a zone affect clients, and when does every slot have three copies again?
duration: 60s
warmUp: 5s
runs: 3
nodes:
  store:
    model: partitioning/sharded-store
    count: 10
    params:
      replicas: 3
      zones: 3
      slots: 128
      moveRate: 1MiB/s
      valueSize: 4KiB
      service: exponential(500us)
      routing: redirect
      nodeTimeout: 1s
    disk: { sync: 1ms }
network:
  latency: lognormal(p50=0.5ms, p99=3ms)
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
  - { at: 35s, for: 15s, crash: [store/2, store/5, store/8] }
expect:
  - linearizable(app)
  - invariant(store)
  - availability(app) > 99%
  - max(store.ownerless) < 2s
  - max(store.under-replicated) < 10s
report: [latency-over-time, leadership, measures, operations]
