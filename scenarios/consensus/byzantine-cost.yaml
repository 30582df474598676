# yaml-language-server: $schema=../foretell.schema.json
#
# To tolerate f faulty nodes, Raft needs n = 2f + 1 nodes, and PBFT needs n = 3f + 1. All nodes are 1 ms apart. Neither disks
# nor signatures take time here.
#
#     foretell sweep scenarios/consensus/byzantine-cost.yaml
#
# - Latency. Raft takes four message delays: request, append, response and reply. PBFT takes five: request, pre-prepare,
#   prepare, commit and reply.
# - Messages between nodes. Raft sends 2(n - 1) per request, which is 4, 8 and 12, and heartbeats add a tenth. PBFT sends n - 1
#   pre-prepares, (n - 1)(n - 1) prepares and n(n - 1) commits. That makes 2n(n - 1), or 24, 84 and 180. Checkpoints add 0.5 %.
name: The cost of Byzantine fault tolerance
question: How do PBFT and Raft compare in latency and messages when they tolerate 1 to 3 faulty nodes?
duration: 4s
warmUp: 1s
runs: 5
nodes:
  db: { model: consensus/pbft, count: 4, disk: { sync: 0ms } }
network:
  latency: 1ms
clients:
  app:
    target: db
    arrivals: poisson(200/s)
    operations: { write: 100% }
    keys: uniform(100)
    timeout: 1s
expect:
  - mean(db.messages) < 100
  - p50(app) < 6ms
sweep:
  protocol:
    PBFT f=1: {}
    PBFT f=2: { nodes.db.count: 7 }
    PBFT f=3: { nodes.db.count: 10 }
    Raft f=1: { nodes.db.model: consensus/raft, nodes.db.count: 3 }
    Raft f=2: { nodes.db.model: consensus/raft, nodes.db.count: 5 }
    Raft f=3: { nodes.db.model: consensus/raft, nodes.db.count: 7 }
