# yaml-language-server: $schema=../foretell.schema.json
#
# After 4 s all clients switch from key 0 to key 999, with 800 of 2,000 requests per second, mostly writes. The new hot
# key is detected after 0.1 s, in which p99 doubles, and is split into four parts. Counts are halved every second, so
# the share of the old key falls from 40 % to below 2.5 % within five seconds. Then its parts are merged, without an
# effect on clients. The threshold for merging is half of that for splitting, so that keys near it are not split and
# merged repeatedly. Every read returns the latest write.
#
#     foretell run scenarios/partitioning/celebrity-changes.yaml
name: The celebrity changes
question: How soon is a new hot key detected, and how soon is an old one treated normally again?
duration: 11s
runs: 3
nodes:
  router: { model: partitioning/hot-keys, params: { upstream: shard, mitigation: split, copies: 4 } }
  shard: { model: partitioning/shard, count: 6, params: { service: exponential(1ms) } }
network:
  latency: 200us
clients:
  first: { count: 20, target: router, arrivals: poisson(2000/s), until: 4s, operations: { read: 20%, write: 80% }, keys: "hot(1000, 1, 40%)", timeout: 5s }
  second: { count: 20, target: router, arrivals: poisson(2000/s), from: 4s, operations: { read: 20%, write: 80% }, keys: "hot(1000, 999, 60%)", timeout: 5s }
expect:
  - linearizable(first)
  - invariant(router)
report: [ leadership, latency-over-time, stations-over-time ]
