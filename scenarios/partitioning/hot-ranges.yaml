# yaml-language-server: $schema=../foretell.schema.json
#
# Eight servers have one key range each, but all requested keys are in the first range. Its server gets 3,000 requests
# per second, and can serve 1,000. Every second, each range with more than 300 requests is split at its median requested
# key, and one half moves to the least busy server. After a few seconds, the load is balanced. At 12 s most of the load
# ends, and neighbouring ranges are merged.
name: Ranges that split and merge
question: How soon is a hot range distributed over all servers, and is it merged again when it cools down?
duration: 20s
runs: 5
nodes:
  router:
    model: partitioning/tablets
    params: { upstream: server, keyedBy: request, splitAbove: 300, mergeBelow: 100 }
  server: { model: queueing/station, count: 8, params: { servers: 1, queueLimit: 500, service: exponential(1ms) } }
network:
  latency: 200us
clients:
  rush: { count: 40, target: router, arrivals: poisson(3000/s), until: 12s, operations: { read: 100% }, keys: uniform(100000), timeout: 5s, history: false }
  calm: { count: 10, target: router, arrivals: poisson(100/s), operations: { read: 100% }, keys: uniform(100000), timeout: 5s, history: false }
expect:
  - availability(rush) > 60%
  - p50(calm) < 20ms
  - invariant(router)
report: [ leadership, dashboard ]
