# yaml-language-server: $schema=../node_modules/foretell/scenarios/foretell.schema.json
name: Shop
question: Do the teams' services together meet their objectives?
include: [ teams/catalog.yaml, teams/checkout.yaml ]
vars: { rate: 200/s }
nodes:
  edge:
    model: service
    count: 2
    params:
      cores: 2
      operations:
        browse: [ compute 1ms, call catalog ]
        buy: [ compute 1ms, call checkout ]
clients:
  users:
    target: edge
    arrivals: poisson(${rate})
    operations: { browse: 80%, buy: 20% }
