# yaml-language-server: $schema=../foretell.schema.json
#
# A post is committed together with a row in the outbox. A relay polls the outbox and publishes to a log, from which the
# indexer reads. The indexer's own delay is short however rarely the relay polls. Only the time from end to end shows that a
# post waits for up to a whole pause between two polls.
#
#     foretell sweep scenarios/messaging/search-freshness.yaml
name: From a click to the search index
question: Is a new post searchable within two seconds of the click?
duration: 2min
warmUp: 5s
nodes:
  api: { model: service, params: { operations: [ compute 2ms, call db.write ] } }
  db: { model: database, params: { service: 1ms, outbox: poll, pollEvery: 500ms, upstream: posts } }
  posts: { model: streaming/log, params: { partitions: 4 } }
  indexer: { model: streaming/consumer, params: { log: posts, handlers: 4, operations: [ wait 5ms ] } }
clients:
  users: { target: api, arrivals: poisson(20/s), operations: { write: 100% }, keys: uniform(100k), history: false }
expect:
  - p99(indexer.done) < 2s
  - p99(indexer.end-to-end) < 2s
sweep:
  nodes.db.params.pollEvery: [ 3s, 500ms, 100ms ]
