name: A register on a majority
question: Is the register linearizable under all faults?
duration: 3s
nodes:
  store: { model: ../models/quorum-register.js, count: 3 }
network:
  latency: lognormal(p50=1ms, p99=20ms)
clients:
  app:
    count: 5
    target: store
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(2)
    balance: random
    timeout: 500ms
expect:
  - linearizable(app)
