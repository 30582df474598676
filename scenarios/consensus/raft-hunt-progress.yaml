# yaml-language-server: $schema=../foretell.schema.json
#
# After a phase with faults, at most a minority stays down. The limit is far longer than an election, including several
# split votes.
name: Progress of Raft, hunted
question: Is the store available again soon after a majority is up and connected?
duration: 5s
# The limit on events stops a broken protocol that sends messages endlessly.
maxEvents: 40000
nodes:
  db:
    model: consensus/raft
    count: 3
    params: { snapshotEvery: 6, maxBatch: 4, pipeline: 4 }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  app:
    count: 2
    target: db
    arrivals: poisson(40/s)
    operations: { read: 30%, write: 70% }
    keys: uniform(2)
    timeout: 150ms
    attempts: unlimited
    deadline: 500ms
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  faults: 3..10
  # No permanently slow links: elections need timely messages.
  kinds: [partition, hold, crash, restart, pause, request]
  network: as-is
  progress: 2s
