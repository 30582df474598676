question: Does a request to all of 100 shards meet a p99 of 200 ms?
nodes:
  root: { model: service, params: { operations: [ call every shards ] } }
  shards: { model: service, count: 100, params: { operations: [ "wait lognormal(p50=10ms, p99=100ms)" ] } }
clients:
  users: { target: root, arrivals: poisson(50/s) }
expect:
  - p99(users) < 200ms
