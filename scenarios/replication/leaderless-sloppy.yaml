# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. With sloppy quorums, both sides of the partition remain available. The two nodes that are cut off
# accept writes for unreachable replicas, and deliver the writes afterwards. With sloppy: false, one operation in twenty
# fails, all during the six seconds of the partition. The drawback of sloppy quorums is that R + W > N no longer
# guarantees an overlap. A read on one side misses writes that were acknowledged on the other side, so sessions that
# change sides do not read their own writes.
#
#     foretell run scenarios/replication/leaderless-sloppy.yaml --set nodes.db.params.sloppy=false
name: Sloppy quorums
question: What are the benefits and costs of sloppy quorums while two of five nodes are cut off?
duration: 20s
runs: 3
nodes:
  db:
    model: replication/leaderless
    count: 5
    params: { sloppy: true, r: 2, w: 2 }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app:
    count: 10
    target: db
    arrivals: closed(exponential(50ms))
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    balance: random
    timeout: 1s
    until: 16s
faults:
  - { at: 4s, for: 6s, partition: 'split([db/1, db/2], [db/3, db/4, db/5])' }
expect:
  - availability(app) > 99%
  - read-your-writes(app)
  - invariant(db)
