# yaml-language-server: $schema=../../node_modules/foretell/scenarios/foretell.schema.json
nodes:
  catalog:
    model: service
    count: 2
    params: { cores: 2, operations: [ compute exponential(10ms) ] }
expect:
  - p99(users.browse) < 100ms
