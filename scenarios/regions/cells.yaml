# yaml-language-server: $schema=../foretell.schema.json
#
# A fault stops one deployment for a third of the run. With one large deployment, it affects every key, and a third of all
# requests fail. With four cells, it affects a quarter of the keys, and a twelfth of the requests fail.
#
#     foretell run scenarios/regions/cells.yaml
#     foretell sweep scenarios/regions/cells.yaml
name: Cells limit the effect of a fault
question: How many requests fail when one deployment is down?
duration: 300s
stacks:
  cell: { groups: [ api, db ], copies: 4 }
nodes:
  router: { model: regions/dns, params: { upstream: api, routing: key, check: none } }
  api: { model: service, params: { operations: [ compute 2ms, call db ] } }
  db: { model: service, params: { kind: store } }
clients:
  users: { target: router, arrivals: poisson(20/s), keys: uniform(1000) }
faults:
  - { at: 100s, for: 100s, crash: db-1 }
expect:
  - availability(users) > 65% in every 1min
sweep:
  stacks.cell.copies: [ 1, 2, 4, 8 ]
