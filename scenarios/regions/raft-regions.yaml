# yaml-language-server: $schema=../foretell.schema.json
#
# A write is committed when three of the five nodes have it. It therefore takes the round trip from the leader to its
# second nearest follower, in addition to the round trip between client and leader (1 ms). That follower is in the next
# zone (1 ms), in Oregon (60 ms) or in Dublin (70 ms). The two slowest followers do not matter.
#
# The other nodes start 0.5 s after db/1, so db/1 wins the first election. It is in Virginia, as the clients are.
name: Raft over one, three and five regions
question: How much write latency does it cost to spread five Raft nodes over several regions?
duration: 8s
warmUp: 3s
runs: 2
regions:
  virginia: { rtt: { oregon: 60ms, dublin: 70ms, frankfurt: 90ms, tokyo: 150ms } }
  oregon: { rtt: { dublin: 120ms, frankfurt: 140ms, tokyo: 100ms } }
  dublin: { rtt: { frankfurt: 20ms, tokyo: 200ms } }
  frankfurt: { rtt: { tokyo: 220ms } }
  tokyo: {}
network: { latency: 0.25ms, zoneLatency: 0.5ms }
nodes:
  db:
    model: consensus/raft
    count: 5
    placement: virginia
    params: { electionTimeout: 'uniform(1s, 1.1s)' }
    disk: { sync: 0ms }
clients:
  app:
    target: db
    placement: virginia
    arrivals: poisson(50/s)
    operations: { write: 100% }
    keys: uniform(100)
    attempts: unlimited
    timeout: 500ms
    deadline: 3s
faults:
  - { at: 0s, for: 0.5s, crash: [db/2, db/3, db/4, db/5] }
expect:
  - invariant(db)
  - p50(app) < 100ms
sweep:
  spread:
    one region: {}
    three regions: { nodes.db.placement: [virginia, oregon, dublin] }
    five regions: { nodes.db.placement: [virginia, oregon, dublin, frankfurt, tokyo] }
