# yaml-language-server: $schema=../foretell.schema.json
#
# There are no writes, so all logs are equally up to date. Other nodes have just restarted and do not know their leader.
name: Disturbance in Raft, hunted
question: Does a node that is cut off only from its leader cause unnecessary elections?
duration: 3s
# The limit on events stops a broken protocol that sends messages endlessly.
maxEvents: 40000
nodes:
  db:
    model: consensus/raft
    count: 3
    params: { reads: lease }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app:
    count: 2
    target: db
    arrivals: poisson(20/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(1)
    timeout: 150ms
    attempts: unlimited
    deadline: 500ms
    until: 700ms
faults:
  - { at: 850ms, every: 170ms, until: 2.5s, for: 15ms, crash: 'random(others(leader(db)))' }
  - { at: 800ms, every: 700ms, until: 2.5s, for: 600ms, partition: 'split(leader(db), random(others(leader(db))))' }
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  faults: 0..6
  kinds: [crash, pause, clock]
