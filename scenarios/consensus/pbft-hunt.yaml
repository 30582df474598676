# yaml-language-server: $schema=../foretell.schema.json
#
# In every seed, one of the four nodes is Byzantine: it runs as two copies, and the hunt chooses who talks to which.
# Short timeouts and frequent checkpoints put many view changes and state transfers into a short run.
#
#     foretell hunt scenarios/consensus/pbft-hunt.yaml
name: PBFT with a Byzantine node, hunted
question: Does PBFT stay correct with one Byzantine node of four, and make progress after the network heals?
duration: 3s
nodes:
  db:
    model: consensus/pbft
    count: 4
    params: { electionTimeout: 80ms, heartbeat: 30ms, checkpointPeriod: 4 }
network:
  latency: lognormal(p50=1ms, p99=4ms)
clients:
  app:
    count: 3
    target: db
    arrivals: poisson(30/s)
    operations: { read: 40%, write: 40%, cas: 20% }
    keys: uniform(2)
    timeout: 100ms
    attempts: unlimited
    deadline: 500ms
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  kinds: [twin, partition, hold, pause, degrade]
  progress: 1200ms
