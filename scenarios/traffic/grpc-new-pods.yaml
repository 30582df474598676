# yaml-language-server: $schema=../foretell.schema.json
#
# A gRPC client sends all its calls on one connection, and a layer 4 balancer chooses a pod only for a new connection.
# A pod serves 50 calls a second. The group grows from two pods to six before the load rises from 60 to 150 calls a
# second, which would use half of their capacity. But no connection closes, so the four new pods stay idle, and the
# first two get 150 % of what they can serve. With a maximum age of 10 s, all connections have moved in time.
#
#     foretell run scenarios/traffic/grpc-new-pods.yaml
#     foretell sweep scenarios/traffic/grpc-new-pods.yaml
#
# EXPECTED: fail
name: gRPC behind a connection-level balancer
question: Do gRPC clients use new pods behind a balancer that chooses a pod for each connection?
duration: 60s
nodes:
  lb:
    model: traffic/load-balancer
    params: { upstream: api, balance: least-connections, balancePer: connection }
  api:
    model: service
    count: 2
    params: { cores: 1, threads: 4, queueLimit: 20, operations: [ compute 20ms ] }
    lifecycle: { start: 0s }
  hpa:
    model: scaling/autoscaler
    params: { group: api, min: 2, max: 6, target: 80%, schedule: [ { at: 5s, min: 6 } ] }
network: { latency: 0.5ms }
clients:
  apps:
    target: lb
    count: 24
    like: grpc-js@1.14
    deadline: 2s
    arrivals: profile(0s 60/s, 40s 60/s, 40s 150/s)
    operations: { get: 100% }
expect:
  - availability(apps) > 99%
sweep:
  connections:
    kept forever: {}
    balanced per request: { nodes.lb.params.balancePer: request }
    maximum age of 10 s: { clients.apps.connection: tcp(maxAge=10s) }
