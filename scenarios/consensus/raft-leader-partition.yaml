# yaml-language-server: $schema=../foretell.schema.json
#
# At 10 s the leader is cut off for ten seconds: the others elect a new one, and the old one must not return stale
# values. At 35 s a random node crashes for two seconds.
name: Raft loses its leader to a partition
question: Does a 5-node Raft store stay linearizable when its leader is cut off, and how long is the outage?
duration: 60s
runs: 20
nodes:
  db: { model: consensus/raft, count: 5, params: { electionTimeout: 'uniform(150ms, 300ms)', heartbeat: 50ms } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
  loss: 0.1%
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 40%, cas: 10% }
    keys: zipf(20, 0.99)
    timeout: 1s
faults:
  - { at: 10s, for: 10s, partition: isolate(leader(db)) }
  - { at: 35s, for: 2s, crash: random(db) }
expect:
  - linearizable(app)
  - invariant(db)
  - p99(app.write) < 50ms outside faults
  - availability(app) > 90%
report: [dashboard, latency-percentiles, operations, leadership]
