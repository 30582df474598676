# Command: run
# Answer: FAIL
# Because: 20/s x 500kB = 80Mbps of async replication over a 50Mbps zone link = 160%; lag grows without end
regions: { us: { zones: [ a, b ] } }
network: { zoneBandwidth: 50Mbps }
nodes:
  db: { model: postgres, count: 2, placement: [ a, b ], bandwidth: 1Gbps, params: { replication: async } }
clients:
  app: { target: db, placement: [ a ], arrivals: poisson(20/s), operations: { write: 100% }, requestSize: 500kB }
expect:
  - max(db.replication-lag) < 5s
  - p99(app) < 100ms
  - utilisation(db.network-in) < 10%
