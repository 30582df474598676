# yaml-language-server: $schema=../foretell.schema.json
#
# A fault stops one deployment for a third of the run. With one large deployment, it affects every key. With four
# cells, it affects about a quarter of the keys.
#
#     foretell run scenarios/regions/cells.yaml
#     foretell sweep scenarios/regions/cells.yaml
#
# EXPECTED: pass
name: Cells limit the effect of a fault
question: How many requests fail when one deployment is down?
duration: 300s
nodes:
  router: { model: regions/dns, params: { upstream: [ a, b, c, d ], routing: key, check: none } }
  a: { model: service }
  b: { model: service }
  c: { model: service }
  d: { model: service }
clients:
  users: { target: router, arrivals: poisson(20/s), keys: uniform(1000) }
faults:
  - { at: 100s, for: 100s, crash: a }
expect:
  - availability(users) > 75%
sweep:
  design:
    four cells: {}
    one deployment: { nodes.router.params.upstream: a }
    two cells: { nodes.router.params.upstream: [ a, b ] }
