# A consumer whose failing records move to a topic with one partition, or with four.
duration: 2s
nodes:
  it: { model: streaming/consumer, params: { log: log, operations: [ wait 100ms, fail 60% ], maxDeliveries: 1, retryTopics: narrow, retryDelays: 100ms } }
  log: { model: streaming/log, params: { topics: { orders: 2, narrow: 1, wide: 4 } } }
clients:
  app: { target: log, arrivals: poisson(10/s), operations: { orders: 100% }, keys: uniform(5) }
sweep:
  nodes.it.params.retryTopics: [ narrow, wide ]
