# yaml-language-server: $schema=../foretell.schema.json
#
# The four strategies of disaster recovery, after the loss of the region that serves the users. The file describes
# active-passive, and the sweep changes it into the others. Backups and restores are faster than usual, to keep the run short.
# All four meet the objectives below. Tighten them to see which strategies remain.
#
#     foretell sweep scenarios/regions/recovery-strategies.yaml
name: Four strategies of disaster recovery
question: What does each strategy cost, how much data does it lose, and how long is the outage?
duration: 15min
runs: 1
regions: { us: { rtt: { eu: 80ms } }, eu: {} }
stacks:
  site: { groups: [api], in: [us, eu] }
nodes:
  www:
    model: regions/dns
    params: { upstream: [api-us, api-eu], ttl: 10s, checkInterval: 5s, checkTimeout: 2s }
  api:
    model: service
    count: 4
    params: { operations: [call db] }
    calls: { db: { balance: primary, timeout: 1s } }
    price: { node: $100/month }
  db:
    model: database
    count: 2
    placement: [us, eu]
    params: { failoverAfter: 60s }
    price: { node: $500/month }
clients:
  users:
    target: www
    placement: us
    arrivals: constant(1/s)
    operations: { write: 100% }
    keys: uniform(100)
    timeout: 2s
faults:
  - { at: 350.5s, outage: region(us) }
expect:
  - rpo(db) < 5min
  - rto(users) < 10min
  - cost < $2000/month
sweep:
  strategy:
    backup and restore:
      nodes.db.params: { failover: restore, failoverAfter: 2min, backupEvery: 3min, restoreTime: 5min }
      # The mean of a server ($500) and the storage for backups ($50). The servers in Europe exist only after the restore.
      nodes.db.price.node: $275/month
      nodes.api-eu.price.node: $0/month
    warm standby:
      nodes.db.params: { failover: manual, failoverAfter: 2min }
      nodes.api-eu.count: 1
    active-passive: {}
    active-active:
      nodes.www.params.routing: latency
      nodes.db.model: replication/multi-leader
      nodes.db.params: {}
      nodes.api.calls.db: { prefer: region, timeout: 1s }
