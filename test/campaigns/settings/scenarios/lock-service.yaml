# A lock service that loses its nodes while workers hold locks or lead.
duration: 6s
nodes:
  it: { model: coordination/locks, count: 3, params: { lease: 1s } }
  workers: { model: service, count: 2, params: { operations: [ { with lock(it): [ wait 700ms ] } ] } }
clients:
  app: { count: 2, target: workers, balance: pinned, arrivals: closed(think=10ms), operations: { write: 100% }, keys: uniform(1), timeout: 2s }
faults:
  - { at: 1.5s, for: 100ms, crash: it }
  - { at: 1.5s, crash: workers/1 }
sweep:
  variant:
    raft:
      nodes.it.params.failoverGrace: 1s
      nodes.it.params.electionTimeout: "uniform(150ms, 300ms)"
      nodes.it.params.heartbeat: 50ms
      nodes.it.params.snapshotEvery: 5
    silent:
      nodes.it.params.renewTimeout: 2s
      faults: [ { at: 2s, for: 3s, pause: leader(it) } ]
    unreachable:
      nodes.it.params.driftBound: 1%
      nodes.workers.params.operations: [ { with lock(it): [ wait 3s ] } ]
      clients.app.timeout: 10s
      faults: [ { at: 1s, for: 3s, pause: it } ]
    independent:
      nodes.it.params.replication: independent
      nodes.it.params.persistence: true
    kubernetes:
      nodes.it.params: { like: kubernetes@1.34, lease: 2s, renewDeadline: 1.5s, retryPeriod: 50ms }
      nodes.workers.params.operations: [ { if leader(it): [ wait 100ms ] } ]
      faults: [ { at: 2s, for: 3s, pause: it } ]
    shutdown:
      nodes.it.params.releaseOnShutdown: true
      nodes.workers.params.operations: [ { if leader(it): [ wait 100ms ] } ]
      nodes.workers.versions: { v2: {} }
      nodes.deploy: { model: releases/rollout, params: { group: workers, version: v2, at: 1s } }
      faults: []
