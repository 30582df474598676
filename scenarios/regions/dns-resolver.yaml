# yaml-language-server: $schema=../foretell.schema.json
#
# The primary stops answering, and the DNS record fails over. The clients look the name up in a shared resolver, so they
# all move when its answer expires. A resolver that serves expired answers (RFC 8767) gives the old address once more,
# with a TTL of 30 s, so the client that asks first moves later than the others.
#
#     foretell sweep scenarios/regions/dns-resolver.yaml
name: DNS failover behind a shared resolver
question: Does a resolver that serves expired answers delay a DNS failover?
duration: 120s
runs: 5
nodes:
  www:
    model: regions/dns
    params: { upstream: [ primary, standby ], ttl: 10s, checkInterval: 5s }
  resolver: { model: regions/resolver, params: { like: unbound@1.17, upstream: www } }
  primary: { model: service, params: { operations: [ wait exponential(10ms) ] } }
  standby: { model: service, params: { operations: [ wait exponential(10ms) ] } }
clients:
  users: { target: resolver, count: 2, arrivals: poisson(10/s), resolve: ttl, timeout: 1s }
faults:
  - { at: 30s, for: 90s, outage: primary }
expect:
  - availability(users) > 50%
sweep:
  nodes.resolver.params.serveExpired: [ false, true ]
