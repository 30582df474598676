# Command: run
# Answer: FAIL
# Because: 30/s x 100kB x 8 = 24Mbps over a 20Mbps link, so the lag grows without bound
question: Does the replica in the other region keep up?
regions: { us: {}, eu: { rtt: { us: 80ms } } }
network: { regionBandwidth: 20Mbps }
nodes:
  db: { model: postgres, count: 2, placement: [ us, eu ], params: { replication: async, service: 2ms } }
clients:
  users: { target: db, placement: us, arrivals: poisson(30/s), operations: { write: 100% }, keys: uniform(100k), requestSize: 100kB }
expect:
  - max(db.replication-lag) < 5s
