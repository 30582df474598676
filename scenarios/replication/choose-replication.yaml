# yaml-language-server: $schema=../foretell.schema.json
#
# The leader is in the east, and the clients and the followers are in the west, a round trip of 20 ms away. A write that waits for
# a second copy takes those 20 ms longer. Asynchronous replication does not wait, and loses the writes that are on their way
# when the east fails. Every option has one leader with one core, which is full at 250 operations per second.
#
#     foretell report scenarios/replication/choose-replication.yaml
name: Replication of an order store
question: Which replication keeps the orders when a region is lost, and what does it cost?
duration: 12s
warmUp: 2s
regions:
  east: { rtt: { west: 20ms } }
  west: {}
network: { latency: 0.25ms }
nodes:
  db:
    model: replication/leader-follower
    count: 3
    placement: [ east, west, west ]
    price: { node: $200/month }
    params: { cores: 1, service: 4ms, replication: semi-sync, electionWait: 100ms, electionTimeout: "uniform(0.5s, 1s)" }
clients:
  app:
    target: db
    placement: west
    arrivals: poisson(100/s)
    operations: { read: 30%, write: 70% }
    keys: uniform(100)
    timeout: 500ms
    attempts: 2
faults:
  - { at: 4s, for: 6s, outage: region(east), pinned: true }
expect:
  - p99(app.write) < 150ms outside faults
  - availability(app) > 70% during faults
  - rpo(db) < 1ms
sweep:
  replication:
    semi-synchronous: {}
    asynchronous: { nodes.db.params.replication: async }
    five nodes: { nodes.db.count: 5, nodes.db.placement: [ east, west, west, west, west ] }
