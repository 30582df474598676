# Command: size --vary nodes.indexer.count=1..16
# Answer: 6
# Because: a partition brings 50/s x 8ms = 40%; 5 consumers leave some with 3 partitions (120%), 6 have 2 each (80%)
name: Consumers of a topic with 12 partitions
nodes:
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 1ms, publish events ] } }
  events: { model: log, count: 3, params: { partitions: 12 } }
  indexer: { model: consumer, count: 3, params: { log: events, operations: [ compute 8ms ] } }
clients:
  users: { target: api, arrivals: poisson(600/s), keys: uniform(1M) }
expect:
  - lag(indexer) < 5s
