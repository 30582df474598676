# A group that receives more requests than it can serve.
duration: 1s
keyClasses: { gold: top(1), plain: rest }
nodes:
  it: { model: service }
  other: { model: service }
  log: { model: streaming/log }
clients:
  app: { count: 8, target: it, arrivals: poisson(100/s), operations: { read: 50%, write: 50% }, keys: uniform(3), timeout: 1s }
sweep:
  variant:
    fair:
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: fair
      nodes.it.params.keyWeights: { gold: 4 }
    priorities:
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: priority
      nodes.it.params.priorities: [ write, read ]
      nodes.it.params.shed: by-priority
    codel:
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.codelTarget: 5ms
      nodes.it.params.codelInterval: 20ms
      nodes.it.params.lifoAfter: 10ms
    caching-fair:
      nodes.it.model: caching/service
      nodes.it.params.upstream: other
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: fair
      nodes.it.params.keyWeights: { gold: 4 }
    caching-priorities:
      nodes.it.model: caching/service
      nodes.it.params.upstream: other
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: priority
      nodes.it.params.priorities: [ write, read ]
      nodes.it.params.shed: by-priority
    caching-codel:
      nodes.it.model: caching/service
      nodes.it.params.upstream: other
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.codelTarget: 5ms
      nodes.it.params.codelInterval: 20ms
      nodes.it.params.lifoAfter: 10ms
    consumer-fair:
      nodes.it.model: streaming/consumer
      nodes.it.params.log: log
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: fair
      nodes.it.params.keyWeights: { gold: 4 }
    consumer-priorities:
      nodes.it.model: streaming/consumer
      nodes.it.params.log: log
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: priority
      nodes.it.params.priorities: [ write, read ]
      nodes.it.params.shed: by-priority
    consumer-codel:
      nodes.it.model: streaming/consumer
      nodes.it.params.log: log
      nodes.it.params.operations: [ compute 30ms ]
      nodes.it.params.threads: 2
      nodes.it.params.cores: 1
      nodes.it.params.queueLimit: 8
      nodes.it.params.codelTarget: 5ms
      nodes.it.params.codelInterval: 20ms
      nodes.it.params.lifoAfter: 10ms
    station-fair:
      nodes.it.model: queueing/station
      nodes.it.params.service: 30ms
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: fair
      nodes.it.params.keyWeights: { gold: 4 }
    station-priorities:
      nodes.it.model: queueing/station
      nodes.it.params.service: 30ms
      nodes.it.params.queueLimit: 8
      nodes.it.params.discipline: priority
      nodes.it.params.priorities: [ write, read ]
      nodes.it.params.shed: by-priority
    station-codel:
      nodes.it.model: queueing/station
      nodes.it.params.service: 30ms
      nodes.it.params.queueLimit: 8
      nodes.it.params.codelTarget: 5ms
      nodes.it.params.codelInterval: 20ms
      nodes.it.params.lifoAfter: 10ms
    retries:
      nodes.it.model: queueing/station
      nodes.it.params: { service: 30ms, queueLimit: 2, retries: 2, randomBackoff: 10ms, queueTimeout: 50ms, next: { other: 50% }, reply: true }
    balking:
      nodes.it.model: queueing/station
      nodes.it.params: { service: 30ms, servers: 4, balking: at-length, balkLength: 3, balkShare: 50%, contention: 1%, crosstalk: 1% }
    example:
      nodes.it.model: examples/station
      nodes.it.params: { service: 30ms, servers: 1, queueLimit: 2, reply: true }
    origin:
      nodes.it.model: caching/http-origin
      nodes.it.params: { service: 30ms, threads: 1, queueLimit: 2, status: 200, upstream: other }
