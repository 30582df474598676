# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# Like leaderless-hunt.yaml, but reads ask only a quorum, compare digests, retry speculatively and avoid dead replicas.
name: Digest reads, hunted
question: Is a leaderless store with digest reads linearizable under all faults?
duration: 7s
nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { readRepair: blocking, antiEntropy: 100ms, handoffEvery: 200ms, sendTo: quorum, speculativeRetry: 50%, nodeTimeout: 100ms }
    disk: { sync: 'uniform(0.1ms, 1ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  app:
    count: 5
    target: db
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(2)
    balance: random
    timeout: 600ms
    until: 3.6s
expect:
  - linearizable(app)
  - invariant(db)
  - converges(db) within 2.5s
# The hunt does not limit bandwidth. Queued messages would arrive long after such a fault, and delay convergence
# indefinitely.
hunt:
  kinds: [partition, hold, crash, restart, pause, slow, delay, clock, disk]
