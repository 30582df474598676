# yaml-language-server: $schema=../foretell.schema.json
#
# A GraphQL query reads ten posts, and then the author of each. A read costs the database 1 ms plus 0.05 ms per key. Without
# batching, a query makes 1 + 10 reads of 1.05 ms, or 11.55 ms in all. At 120 queries per second, two cores are 69 % busy, and
# they saturate at 173. A data loader fetches the ten authors with one read of 1.5 ms. A query then costs 2.55 ms, the cores are
# 15 % busy, and they saturate at 784 queries per second.
#
# The group `authors` stands for the resolver of that field, within the same process. The times are examples, and were not measured.
#
#     foretell sweep scenarios/services/graphql-n-plus-one.yaml
name: N + 1 calls in GraphQL
question: Is the p99 of a GraphQL query below 10 ms, with and without batching of its N + 1 calls?
duration: 15s
nodes:
  api:
    model: service
    params:
      operations:
        - call db.read
        - parallel:
            [ call authors, call authors, call authors, call authors, call authors,
              call authors, call authors, call authors, call authors, call authors ]
  authors:
    model: service
    params:
      operations: [ "batch(size=10, wait=1ms, concurrency=unlimited)": [ call db.read ] ]
  db: { model: database, params: { cores: 2, service: 1ms, servicePerItem: 50us, maxConnections: unlimited } }
network: { latency: 0.1ms }
clients:
  users: { target: api, arrivals: poisson(120/s), operations: { read: 100% }, history: false }
expect:
  - p99(users) < 10ms
sweep:
  resolver:
    one read per author: { nodes.authors.params.operations: [ call db.read ] }
    data loader: {}
