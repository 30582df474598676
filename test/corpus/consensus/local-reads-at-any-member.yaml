# Command: hunt
# Answer: FAIL
# Because: A follower learns of a commit after the client does.
question: We want every member of our 5-node Raft config store to answer reads locally. Is it still linearizable?
nodes:
  store:
    model: consensus/raft
    count: 5
    params: { reads: stale }
clients:
  app:
    target: store
    arrivals: poisson(100/s)
    operations: { read: 80%, write: 20% }
    keys: uniform(10)
expect:
  - linearizable(app)
