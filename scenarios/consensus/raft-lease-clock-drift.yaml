# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. The leader's clock runs at half speed, far beyond driftBound (1%). Then the leader is cut off from
# the other servers, but not from its clients, and relies on its lease while another leader is elected and accepts
# writes. With a drift of -0.5%, within the bound, the run passes.
name: Raft leases with a clock beyond its bound
question: What happens to reads under a lease when clocks drift further than the lease allows for?
duration: 20s
seed: 6
runs: 5
nodes:
  db:
    model: consensus/raft
    count: 5
    params: { reads: lease, electionTimeout: 'uniform(150ms, 160ms)' }
network:
  latency: lognormal(p50=1ms, p99=3ms)
clients:
  app:
    count: 20
    target: db
    arrivals: poisson(500/s)
    operations: { read: 70%, write: 30% }
    keys: uniform(10)
    timeout: 500ms
    balance: random
faults:
  - { at: 2s, for: 17s, clock: leader(db), drift: -50% }
  - { at: 4s, every: 3s, for: 1s, partition: 'split(leader(db), others(leader(db)))' }
expect:
  - linearizable(app)
  - invariant(db)
