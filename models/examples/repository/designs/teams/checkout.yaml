# yaml-language-server: $schema=../../node_modules/foretell/scenarios/foretell.schema.json
x-service: &service { model: service, count: 2 }
nodes:
  checkout:
    <<: *service
    params: { cores: 2, operations: [ compute exponential(5ms), call payments ] }
  payments:
    <<: *service
    params: { cores: 2, operations: [ compute 1ms, wait 100ms ] }
expect:
  - p99(users.buy) < 300ms
