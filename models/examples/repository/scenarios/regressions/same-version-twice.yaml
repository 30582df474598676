# A version used to consist of only a number and the writing node. Two concurrent writes through one node got the same
# version, and the nodes never agreed on its value. Found by foretell hunt and shrunk in 25 runs.
name: Two concurrent writes through one node
question: Does every write get a unique version?
duration: 910ms
seed: "15"
runs: 1
nodes:
  store:
    model: ../../models/quorum-register.js
    count: 3
network:
  latency: lognormal(p50=1ms, p99=20ms)
clients:
  app:
    count: 3
    target: store
    arrivals: poisson(59.8/s)
    operations:
      read: 67%
      write: 33%
    keys: uniform(1)
    object: cas-register
    timeout: 500ms
    maxOperations: 58
expect:
  - linearizable(app)
