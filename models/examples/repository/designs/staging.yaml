# yaml-language-server: $schema=../node_modules/foretell/scenarios/foretell.schema.json
extends: production.yaml
name: Shop in staging
vars: { rate: 50/s }
nodes:
  catalog: { count: 1 }
expect:
  - p99(users.browse) < 150ms
