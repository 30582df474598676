# yaml-language-server: $schema=../foretell.schema.json
#
# A single node spends 2 ms of processor time on a lone write. That time is divided as it was measured for etcd; see
# docs/components/replication.md.
#
#     foretell sweep scenarios/consensus/cluster-size.yaml
#
# A batch costs the leader 1.76 ms plus 0.44 ms for each follower: 2.6, 3.5 or 4.4 ms. Sixteen writers keep its core
# busy, so the throughput is the capacity at that concurrency. More writers make larger batches, which raises both the
# throughput and the latency. Add --set clients.app.count=128 to see that.
name: Three, five or seven nodes
question: How much write capacity and latency does a Raft cluster lose with five or seven nodes instead of three?
duration: 5s
warmUp: 2s
runs: 5
nodes:
  db:
    model: consensus/raft
    count: 3
    params: { cores: 1, service: 0.24ms, servicePerSync: 1.76ms, servicePerReplica: 0.44ms, replicaService: 0.06ms, heartbeat: 100ms }
    disk: { sync: 'lognormal(p50=1ms, p99=3ms)' }
network:
  latency: 0.25ms
clients:
  app:
    target: db
    count: 16
    arrivals: closed(think=exponential(1ms))
    operations: { write: 100% }
    balance: primary
    history: false
expect:
  - throughput(app) > 1500/s
  - p99(app) < 14ms
sweep:
  cluster:
    three nodes: {}
    five nodes: { nodes.db.count: 5 }
    seven nodes: { nodes.db.count: 7 }
