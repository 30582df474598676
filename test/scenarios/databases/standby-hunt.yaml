# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# Either node may commit alone, but the arbiter never promotes a standby that lacks a commit.
#
#     foretell hunt test/scenarios/databases/standby-hunt.yaml
name: A primary with one synchronous standby, hunted
question: Are acknowledged commits kept under any faults?
duration: 5s
nodes:
  api: { model: service, count: 2, params: { operations: [ call db ] }, calls: { db: { timeout: 150ms } } }
  db: { model: database, count: 2, params: { replication: sync, failoverAfter: 300ms } }
network: { latency: lognormal(p50=1ms, p99=5ms) }
clients:
  app:
    count: 4
    target: api
    arrivals: poisson(60/s)
    operations: { write: 60%, cas: 40% }
    keys: uniform(3)
    timeout: 200ms
    until: 3s
expect:
  - invariant(db)
  - converges(db) within 1.5s
