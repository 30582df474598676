# Command: run
# Answer: PASS
# Because: A shard misses 150 ms only if both tries do: 0.31 % x 0.6 % x 20 shards = 0.04 %. Unhedged, the p99 is 260 ms.
question: Does hedging after 30 ms keep a search over 20 shards below 150 ms?
nodes:
  broker:
    model: service
    count: 2
    params: { cores: 4, operations: { search: [ compute 1ms, call every shards, compute 1ms ] } }
    calls:
      shards: { timeout: 1s, hedge: after(30ms) }
  shards: { model: service, count: 20, params: { operations: [ "wait lognormal(p50=10ms, p99=100ms)" ] } }
clients:
  users: { target: broker, arrivals: poisson(300/s) }
expect:
  - p99(users) < 150ms
