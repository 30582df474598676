# yaml-language-server: $schema=../foretell.schema.json
#
# The name server is down for a minute, while the service itself is healthy. An ordinary resolver has no address to give once
# the TTL has passed, so requests fail. A resolver that serves expired answers (RFC 8767) hides the outage.
#
#     foretell sweep scenarios/regions/dns-resolver.yaml
name: An outage of the name server
question: Do clients reach a healthy service while its name server is down?
duration: 120s
runs: 5
nodes:
  www: { model: regions/dns, params: { upstream: api, ttl: 10s } }
  resolver: { model: regions/resolver, params: { like: unbound@1.17, upstream: www, serveExpired: true } }
  api: { model: service, params: { operations: [ wait exponential(10ms) ] } }
clients:
  users: { target: resolver, count: 2, arrivals: poisson(20/s), resolve: ttl, timeout: 1s }
faults:
  - { at: 30s, for: 60s, outage: www }
expect:
  - availability(users) > 99%
sweep:
  nodes.resolver.params.serveExpired: [ false, true ]
