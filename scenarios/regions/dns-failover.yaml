# yaml-language-server: $schema=../foretell.schema.json
#
# The primary stops answering, and the DNS record fails over. Clients that follow the TTL move, and so does fetch,
# because a timeout closes its connection. grpc-js keeps its connection to the silent address and never moves.
#
#     foretell run scenarios/regions/dns-failover.yaml
#     foretell sweep scenarios/regions/dns-failover.yaml
#
# EXPECTED: fail
name: DNS failover with clients that keep their connections
question: Do clients follow a DNS failover when the old address is silent?
duration: 300s
nodes:
  www:
    model: regions/dns
    params: { upstream: [ primary, standby ], ttl: 10s, checkInterval: 5s }
  primary: { model: service, params: { operations: [ wait exponential(10ms) ] } }
  standby: { model: service, params: { operations: [ wait exponential(10ms) ] } }
clients:
  users: { target: www, count: 5, arrivals: poisson(10/s), like: grpc-js@1.14, timeout: 1s }
faults:
  - { at: 60s, for: 240s, outage: primary }
expect:
  - availability(users) > 80%
sweep:
  client:
    fetch: { clients.users.like: fetch@20 }
    Java: { clients.users.like: java-http-client@17 }
    grpc-js: {}
    grpc-js with keepalive: { clients.users.connection: 'tcp(heartbeat=10s, heartbeatTimeout=5s)' }
