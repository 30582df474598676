# A replicated log that loses its brokers.
duration: 3s
nodes:
  it: { model: streaming/log, count: 2, params: { minInsyncReplicas: 1, uncleanElection: false, idempotence: true, heartbeat: 100ms, nodeTimeout: 300ms, replicaLagTime: 300ms } }
network: { duplicate: 10% }
clients:
  app: { target: it, arrivals: poisson(20/s), operations: { publish: 100% }, timeout: 200ms, attempts: 3 }
faults:
  - { at: 500ms, for: 1s, crash: follower(it) }
  - { at: 1.4s, crash: leader(it) }
sweep:
  variant:
    three:
      nodes.it.count: 3
      faults: [ { at: 500ms, for: 1s, crash: follower(it) }, { at: 1.4s, crash: leader(it) } ]
    partition:
      nodes.it.count: 3
      nodes.it.params.replicas: 2
      faults: [ { at: 500ms, for: 1s, partition: isolate(it/2) }, { at: 1.4s, crash: it/1 } ]
