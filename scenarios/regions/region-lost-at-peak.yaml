# yaml-language-server: $schema=../foretell.schema.json
#
# Each region runs at 70 % of its capacity. When one is lost, its users move to the other, which is then overloaded
# and fails its own users too. The survivor needs the capacity for both regions.
#
#     foretell run scenarios/regions/region-lost-at-peak.yaml
#     foretell sweep scenarios/regions/region-lost-at-peak.yaml
#
# EXPECTED: fail
name: A region is lost at peak
question: Do the users in Europe notice when the American region is lost?
duration: 90s
regions: { us: { rtt: { eu: 80ms } }, eu: {} }
nodes:
  www:
    model: regions/anycast
    params: { upstream: [ america, europe ], checkInterval: 2s, checkTimeout: 1s }
  america: { model: service, placement: us, params: { threads: 5, operations: [ wait exponential(100ms) ] } }
  europe: { model: service, placement: eu, params: { threads: 5, operations: [ wait exponential(100ms) ] } }
clients:
  americans: { target: www, placement: us, arrivals: poisson(35/s), timeout: 2s }
  europeans: { target: www, placement: eu, arrivals: poisson(35/s), timeout: 2s }
faults:
  - { at: 30s, for: 60s, outage: america }
expect:
  - availability(europeans) > 99%
sweep:
  nodes.europe.params.threads: [ 5, 10 ]
