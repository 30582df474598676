# yaml-language-server: $schema=../foretell.schema.json
#
# From 10 s, one zone is 100 times slower, but it still accepts connections and passes its health checks. A balancer that
# prefers this zone sends it every request. Without the preference it sends a third, and with ejection it soon avoids the zone.
#
#     foretell run scenarios/regions/slow-zone.yaml
#     foretell sweep scenarios/regions/slow-zone.yaml
#
# EXPECTED: fail
name: A zone is slow but not dead
question: Does a balancer that prefers its own zone leave it when it is slow?
duration: 60s
regions: { us: {} }
nodes:
  lb:
    model: traffic/load-balancer
    placement: us-a
    params: { upstream: api, prefer: zone, check: connect, timeout: 500ms }
  api: { model: service, count: 3, params: { operations: [ compute exponential(20ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(50/s) }
faults:
  - { at: 10s, slow: "zone(us-a, api)", by: 100 }
expect:
  - availability(users) > 95%
sweep:
  balancer:
    prefers its zone: {}
    no preference: { nodes.lb.params.prefer: none }
    prefers its zone and ejects: { nodes.lb.params.maxFails: 3 }
