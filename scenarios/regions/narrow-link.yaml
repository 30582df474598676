# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. The writes use 50/s × 200 kB = 80 of the 100 Mbit/s between the regions. After an outage of 20 s, the replica has
# only the other 20 Mbit/s to catch up with, which takes 20 s × 80 / 20 = 80 s. With twice the bandwidth it takes 13 s.
#
#     foretell run scenarios/regions/narrow-link.yaml --set network.regionBandwidth=200Mbps
name: A replica that catches up over a narrow link
question: Has the remote replica caught up half a minute after its restart?
duration: 150s
warmUp: 60s # the bound applies from here on
regions: { us-east-1: {}, eu-west-1: {} }
network: { regionBandwidth: 100Mbps }
nodes:
  db: { model: database, count: 2, placement: [ us-east-1, eu-west-1 ], params: { replication: async } }
clients:
  app: { target: db, placement: us-east-1, arrivals: constant(50/s), operations: { write: 100% }, requestSize: 200kB }
faults:
  - { at: 10s, for: 20s, crash: db/2, pinned: true }
expect:
  - max(db.replication-lag) < 1s
  - p99(app) < 20ms
