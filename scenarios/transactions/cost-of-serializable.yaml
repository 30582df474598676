# yaml-language-server: $schema=../foretell.schema.json
#
# Updates read four rows and write one of them; reports read eight. A few rows are popular. Each statement costs a round
# trip to the application, and aborted transactions start again. All levels but the first are serializable.
#
#     foretell sweep scenarios/transactions/cost-of-serializable.yaml
name: What serializable costs
question: What does serializability cost in p99 and aborts, against snapshot isolation?
duration: 4s
warmUp: 0.5s
runs: 5
nodes:
  db:
    model: transactions/store
    params:
      isolation: serializable-snapshot
      cores: 8
      service: exponential(100us)
      roundTrip: lognormal(p50=0.5ms, p99=2ms)
    disk: { sync: 1ms }
clients:
  app:
    target: db
    arrivals: poisson(400/s)
    keys: zipf(200, 0.8)
    transactions: { update: 'read-modify-write(reads=4, writes=1)', report: read-only(length=8) }
    operations: { update: 70%, report: 30% }
    restarts: unlimited
    backoff: full-jitter(1ms)
    deadline: 1s
    history: false
expect:
  - availability(app) > 99%
sweep:
  nodes.db.params.isolation: [snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
  clients.app.arrivals: [poisson(400/s), poisson(600/s), poisson(800/s), poisson(1200/s)]
report: [aborts]
