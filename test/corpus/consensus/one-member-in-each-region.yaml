# Command: run
# Answer: PASS
# Because: The longest path takes 65 + 65 + 25 = 155 ms.
question: With one Raft member in each of three US regions, do writes from the east stay below 250 ms at the p99?
regions:
  east: {}
  central: { rtt: { east: 25ms } }
  west: { rtt: { east: 65ms, central: 45ms } }
nodes:
  store: { model: consensus/raft, count: 3, placement: [ east, central, west ], params: { like: etcd@3.5 } }
clients:
  app: { target: store, placement: [ east ], arrivals: poisson(200/s), operations: { write: 100% }, keys: uniform(10k) }
expect:
  - p99(app) < 250ms
