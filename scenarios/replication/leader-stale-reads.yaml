# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. A follower applies a write only at the next heartbeat after the write was acknowledged. Until then, it
# returns the old value. leader-read-tokens.yaml adds session tokens, and passes.
name: Reads from any follower
question: Does a session read its own writes if any follower may serve them?
duration: 15s
runs: 5
nodes:
  db:
    model: replication/leader-follower
    count: 3
    params: { replication: async, reads: any }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(200/s)
    operations: { read: 70%, write: 30% }
    keys: uniform(10)
    timeout: 200ms
    attempts: unlimited
    deadline: 1s
    balance: random
faults:
  - { at: 5s, for: 2s, partition: 'split(leader(db), others(leader(db)))' }
expect:
  - read-your-writes(app)
  - monotonic-reads(app)
