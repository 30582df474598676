question: Can five replicas on three continents commit within 50 ms?
regions:
  virginia: { rtt: { dublin: 70ms, tokyo: 150ms } }
  dublin: { rtt: { tokyo: 200ms } }
  tokyo: {}
nodes:
  db: { model: consensus/raft, count: 5, placement: [ virginia, dublin, tokyo ], params: { electionTimeout: "uniform(1s, 2s)" } }
clients:
  app: { target: db, placement: virginia, arrivals: poisson(300/s), operations: { read: 50%, write: 50% }, keys: uniform(10k), timeout: 2s }
expect:
  - p99(app.write) < 50ms
