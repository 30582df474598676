# yaml-language-server: $schema=../foretell.schema.json
#
# Pages have max-age=60. Four edges fetch them from a shield, and the shield from the origin. nginx ignores the header
# Age: an edge that receives a 59 s old page keeps it for another 60 s. Varnish counts the age, but adds 10 s of grace.
#
#     foretell sweep scenarios/cdn/two-tiers.yaml
#
# EXPECTED: fail
name: Two tiers show content twice as old as max-age
question: With max-age=60, how old can a page be that passes two caches?
duration: 10min
nodes:
  edge: { model: caching/http-proxy, count: 4, params: { like: nginx, upstream: shield, start: cold } }
  shield: { model: caching/http-proxy, params: { like: nginx, upstream: origin, start: cold } }
  origin: { model: caching/http-origin, params: { headers: [ max-age=60 ], service: 50ms } }
network: { latency: 5ms }
clients:
  users: { target: edge, balance: random, arrivals: poisson(8/s), keys: uniform(50) }
expect:
  - max(edge.age) < 75s
sweep:
  tiers:
    RFC 9111: { nodes.edge.params.like: none, nodes.shield.params.like: none }
    nginx: {}
    Varnish: { nodes.edge.params.like: varnish, nodes.shield.params.like: varnish }
