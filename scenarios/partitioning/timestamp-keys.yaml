# yaml-language-server: $schema=../foretell.schema.json
#
# Eight servers can serve 1,000 writes per second each, and 2,000 per second arrive. With timestamps as keys, all writes
# go to the newest range. One server is overloaded while seven are idle, and more than half of the writes are rejected.
# Splitting the hot range only moves the problem, because all later keys belong to the newer half. It still reduces the
# rejections to three in ten, because each split moves the load to a server with an empty queue. Hashing the key
# balances the load, but loses the order that scans need. Adding one of sixteen prefixes to each key also balances the
# load, and a scan then reads sixteen ranges.
#
#     foretell sweep scenarios/partitioning/timestamp-keys.yaml
name: Keys that begin with the time
question: How is the load distributed if keys begin with the time, and does splitting hot ranges help?
duration: 10s
warmUp: 2s
runs: 5
nodes:
  router: { model: partitioning/tablets, params: { upstream: server, keyedBy: time, splitAbove: none } }
  server: { model: queueing/station, count: 8, params: { servers: 1, queueLimit: 500, service: exponential(1ms) } }
network:
  latency: 200us
clients:
  sensors: { count: 40, target: router, arrivals: poisson(2000/s), operations: { write: 100% }, timeout: 5s, history: false }
sweep:
  keys:
    by time: {}
    by time, split when hot: { nodes.router.params.splitAbove: 500 }
    by hash: { nodes.router.params.keyedBy: hash }
    by prefix: { nodes.router.params.keyedBy: prefix }
expect:
  - availability(sensors) > 30%
  - invariant(router)
report: [ measures-by-value, latency-by-variant, measures, dashboard ]
