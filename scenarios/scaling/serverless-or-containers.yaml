# yaml-language-server: $schema=../foretell.schema.json
#
# The same handler runs as a function, which is billed for each request and its duration, or in autoscaled containers,
# which are billed by the hour. The cost of the function is proportional to the load. Two containers are the minimum,
# and suffice for all these loads. The costs cross at about 12 requests per second. The prices are examples.
#
#     foretell sweep scenarios/scaling/serverless-or-containers.yaml
name: Serverless functions or containers
question: Up to which load is a serverless function cheaper than containers?
duration: 8min
warmUp: 2min
nodes:
  front: { model: scaling/function, params: { upstream: api, idleTimeout: 5min } }
  api:
    model: service
    count: 0
    lifecycle: { start: 400ms }
    params: { cores: 1, operations: [ compute 20ms, wait exponential(80ms) ] }
    price: { request: $0.20/million, execution: $0.0000167/s }
clients:
  users: { target: front, arrivals: poisson(5/s), operations: { read: 100% } }
expect:
  - cost < $120/month
  - p99(users) < 600ms
sweep:
  design:
    function: {}
    containers:
      nodes.front: { model: scaling/autoscaler, params: { group: api, min: 2, max: 10, target: 60% } }
      nodes.api.count: 2
      nodes.api.lifecycle.start: 30s
      nodes.api.price: { node: $0.04/h }
      clients.users.target: api
      clients.users.balance: round-robin
  clients.users.arrivals: poisson(4/s..20/s:5)
