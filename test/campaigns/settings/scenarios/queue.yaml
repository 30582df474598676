# A queue whose consumers are slow, fail and stop.
duration: 2s
keyClasses: { gold: top(1), plain: rest }
nodes:
  it: { model: messaging/queue, params: { consumers: a } }
  a: { model: service, count: 2, params: { operations: [ wait exponential(80ms), fail 30% ] } }
  b: { model: service, count: 2 }
clients:
  app: { count: 2, target: it, arrivals: poisson(30/s), operations: { email: 50%, report: 50% }, keys: uniform(4), timeout: 300ms }
faults:
  - { at: 600ms, for: 400ms, pause: a/1 }
  - { at: 1.3s, for: 200ms, crash: a/2 }
sweep:
  variant:
    plain:
      nodes.it.params.like: none
      nodes.it.params.dispatch: round-robin
      nodes.it.params.prefetch: 3
      nodes.it.params.maxUnacked: 4
      nodes.it.params.maxUnackedPerKey: 2
      nodes.it.params.pull: false
      nodes.it.params.measuredOperations: [ email ]
      nodes.it.params.ack: manual
      nodes.it.params.onFailure: requeue
      nodes.it.params.requeue: back
      nodes.it.params.heartbeatTimeout: 100ms
      nodes.it.params.onDisconnect: requeue
    subscribers:
      nodes.it.params.subscribers: b
      nodes.it.params.copyPer: node
      nodes.it.params.prefetchByGroup: [ 5, 5 ]
    no-prefetch:
      nodes.it.params.prefetch: unlimited
      nodes.it.params.unlimitedPrefetch: 5
    retries:
      nodes.it.params.backoff: 20ms
      nodes.it.params.backoffFactor: 2
      nodes.it.params.backoffMax: 1s
      nodes.it.params.maxDeliveries: 4
      nodes.it.params.retryFor: 1s
      nodes.it.params.delayEnds: on-fetch
      nodes.it.params.deliveryDelay: 50ms
    timeouts:
      nodes.it.params.visibilityTimeout: 100ms
      nodes.it.params.lateAck: accept
      nodes.it.params.renewEvery: none
      nodes.it.params.onTimeout: redeliver
    listed-timeouts:
      nodes.it.params.visibilityTimeouts: [ 100ms ]
    stalls:
      nodes.it.params.visibilityTimeout: 50ms
      nodes.it.params.onTimeout: stall
      nodes.it.params.checkEvery: 30ms
      nodes.it.params.maxStalls: 1
    fair:
      nodes.it.params.discipline: fair
      nodes.it.params.keyWeights: { gold: 4 }
    order:
      nodes.it.params.priorities: [ report ]
      nodes.it.params.ordering: none
      nodes.it.params.ttl: 1s
      nodes.it.params.messageTtl: 1s
    duplicates:
      nodes.it.params.deduplicate: 100ms
      nodes.it.params.deduplicateBy: key
    full:
      nodes.it.params.queueLimit: 3
      nodes.it.params.queueLimitCounts: ready
      nodes.it.params.overflow: reject-publish
      nodes.it.params.softLimit: false
    dead-letters:
      nodes.it.params.maxDeliveries: 1
      nodes.it.params.deadLetters: dead
      nodes.it.params.retryDeadLetters: true
      duration: 4s
      nodes.dead: { model: messaging/queue }
      faults: [ { at: 200ms, for: 1s, crash: dead } ]
    slow-disk:
      nodes.it.disk: { sync: 50ms }
      nodes.it.params.publishWindow: 2
      nodes.it.params.confirm: disk
      nodes.it.params.deliverEarly: false
    quorum:
      nodes.it.count: 3
      nodes.it.params.replication: raft
      nodes.it.params.electionTimeout: "uniform(150ms, 300ms)"
      nodes.it.params.heartbeat: 50ms
      nodes.it.params.snapshotEvery: 10
      nodes.it.params.preVote: true
      nodes.it.params.electionAfterCrash: 50ms
      nodes.it.params.connectTo: leader
      nodes.it.params.defect: none
      nodes.it.params.nodeTimeout: 300ms
      nodes.it.params.partitionHandling: ignore
      clients.app.arrivals: poisson(10/s)
      faults: [ { at: 500ms, for: 600ms, partition: "split(leader(it), others(leader(it)))" }, { at: 1.5s, crash: leader(it) } ]
