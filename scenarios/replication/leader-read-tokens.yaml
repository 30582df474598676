# yaml-language-server: $schema=../foretell.schema.json
#
# This is leader-stale-reads.yaml with session tokens. A follower forwards a read if it does not yet have all writes
# that the session has seen. The network is partitioned and a failover loses writes, but no session reads a stale value.
# A session whose writes were lost gets an error, and starts again.
name: Reads from any follower, with tokens
question: Does a session read its own writes if it carries a token of what it has seen?
duration: 15s
runs: 5
nodes:
  db:
    model: replication/leader-follower
    count: 3
    params: { replication: async, reads: token }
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
  - monotonic-writes(app)
  - writes-follow-reads(app)
  - invariant(db)
  - availability(app) > 90%
