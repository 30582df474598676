# Readers of a log, whose records fail or take long.
duration: 8s
nodes:
  it: { model: streaming/consumer, params: { log: log, operations: [ wait 10ms, fail 40% ] } }
  log: { model: streaming/log, params: { topics: { orders: 2, again: 1, dead: 1 } } }
  empty: { model: streaming/log, params: { topics: { orders: 1, again: 1, dead: 1 } } }
clients:
  app: { target: log, arrivals: poisson(8/s), operations: { orders: 100% }, keys: uniform(5) }
sweep:
  variant:
    retries:
      nodes.it.params.maxDeliveries: 2
      nodes.it.params.backoff: 10ms
      nodes.it.params.retryTopics: [ again ]
      nodes.it.params.retryDelays: [ 100ms ]
      nodes.it.params.deadLetterTopic: dead
    other-topic:
      nodes.it.params.subscribe: dead
    slow:
      nodes.it.params.operations: [ wait 400ms ]
      nodes.it.params.maxPollInterval: 600ms
      nodes.it.params.pollAfter: batch
      nodes.it.params.pollTimeoutFactor: 1
      nodes.it.params.heartbeat: 200ms
    projection:
      nodes.it.model: streaming/projection
      nodes.it.params: { upstream: log }
    processor:
      nodes.it.model: streaming/processor
      nodes.it.params: { upstream: log, windowSize: 500ms, watermarkDelay: 100ms, checkpointInterval: 3s, sink: plain }
      observe: [ exact-windows(it) ]
      faults: [ { at: 5s, for: 500ms, crash: it } ]
