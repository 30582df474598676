# Models that pass requests on to other groups.
duration: 1s
nodes:
  it: { model: queueing/fork-join, params: { upstream: a } }
  a: { model: queueing/station, count: 4, params: { service: exponential(20ms) } }
  b: { model: queueing/station, count: 4, params: { service: exponential(5ms) } }
clients:
  app: { count: 4, target: it, arrivals: poisson(40/s), operations: { read: 100% }, keys: uniform(100), timeout: 1s }
sweep:
  variant:
    fork-join:
      nodes.it.params.fanOut: 3
      nodes.it.params.quorum: 2
      nodes.it.params.hedgeAfter: 10ms
      nodes.it.params.cancelLosers: true
      nodes.it.params.timeout: 100ms
    dispatcher:
      nodes.it.model: queueing/dispatcher
      nodes.it.params.balance: redundant
      nodes.it.params.choices: 2
      nodes.it.params.cancel: never
      nodes.it.params.timeout: 1s
    source:
      nodes.it.model: queueing/source
      nodes.it.params.interarrival: 50ms
      nodes.it.params.operationNames: [ read, write ]
      clients.app: null
    tablets:
      nodes.it.model: partitioning/tablets
      nodes.it.params.splitAbove: 5
      nodes.it.params.window: 200ms
    tenants:
      nodes.it.model: partitioning/tenants
      nodes.it.params.workersPerTenant: 2
    frontend:
      nodes.it.model: examples/frontend
      nodes.it.params: { profiles: a, recommendations: b }
    hot-keys:
      nodes.it.model: partitioning/hot-keys
      nodes.it.params: { upstream: a, mitigation: near-cache, processes: 2, sketchWidth: 16, sketchDepth: 2, window: 200ms, requestsMin: 10 }
      nodes.a: { model: partitioning/shard, count: 4 }
      clients.app.arrivals: poisson(300/s)
      clients.app.keys: "hot(1000, 1, 40%)"
    maglev:
      nodes.it.model: partitioning/placement
      nodes.it.params: { partitioner: maglev, tableSize: 101, members: 3, keys: 100 }
      clients.app: null
