# yaml-language-server: $schema=../foretell.schema.json
#
# One zone is slow, but it still accepts connections and passes its health checks. A balancer that prefers this zone
# sends it every request. Without the preference it sends a third, and with ejection it soon avoids the zone.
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
    params: { upstream: [ slow, healthy ], prefer: zone, check: connect, timeout: 500ms }
  slow: { model: service, placement: us-a, params: { operations: [ wait exponential(2s) ] } }
  healthy: { model: service, count: 2, placement: [ us-b, us-c ], params: { operations: [ wait exponential(20ms) ] } }
clients:
  users: { target: lb, placement: us, arrivals: poisson(50/s) }
expect:
  - availability(users) > 90%
sweep:
  balancer:
    prefers its zone and ejects: { nodes.lb.params.maxFails: 3 }
    prefers its zone: {}
    no preference: { nodes.lb.params.prefer: none }
    no preference, and ejects: { nodes.lb.params.prefer: none, nodes.lb.params.maxFails: 3 }
