# Command: run --no-advice
# Answer: FAIL
# Because: The p99 of the slowest of 24 is the 99.958 % quantile of one shard, which is 198 ms.
question: Every shard has a p99 of 80 ms. Does a search over 24 shards have a p99 below 150 ms?
nodes:
  frontend:
    model: service
    count: 3
    params: { cores: 4, operations: [ compute 2ms, call every shards ] }
  shards:
    model: service
    count: 24
    params: { operations: [ "wait lognormal(p50=10ms, p99=80ms)" ] }
clients:
  users: { target: frontend, arrivals: poisson(400/s) }
expect:
  - p99(users) < 150ms
