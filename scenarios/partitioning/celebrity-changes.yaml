# yaml-language-server: $schema=../foretell.schema.json
#
# One hot key receives 800 of 2,000 requests per second, mostly writes. After 4 s, the hot key changes from 0 to 999.
# Detecting the new hot key takes 0.1 s, during which the p99 doubles. The key is then split into four parts. Request
# counts are halved every second, so the old key's share falls from 40 % to below 2.5 % within five seconds. Its parts
# are then merged, which does not affect clients. The threshold for merging is half the threshold for splitting, so that
# a borderline key is not split and merged repeatedly. Every read returns the latest write.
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
report: [ leadership, dashboard ]
