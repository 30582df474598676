name: Raft with a lease
question: Are reads under a lease linearizable if the clocks drift by more than Raft assumes?
duration: 4s
nodes:
  db:
    model: consensus/raft
    count: 3
    params: { reads: lease, driftBound: 0% }
    clock: { drift: 'uniform(0%, 90%)' }
clients:
  app: { count: 5, target: db, arrivals: poisson(100/s), keys: uniform(1), timeout: 150ms }
expect:
  - linearizable(app)
