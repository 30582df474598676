# yaml-language-server: $schema=../foretell.schema.json
#
# Each replica serves 10 requests a second, so 35 a second need 4 replicas.
# The loss of a zone leaves 4 of 6 replicas, but only 3 of 5. The answer is therefore 6:
#   foretell size scenarios/regions/survive-a-zone.yaml --vary nodes.api.count=3..9 --surviving zone
name: survive-a-zone
question: How many replicas are needed to survive the loss of a zone?
duration: 60s
warmUp: 40s
regions: { us: { zones: 3 } }
nodes:
  lb:
    model: traffic/load-balancer
    placement: { regional: true }
    params: { upstream: api, balance: least-connections, check: connect }
  api: { model: service, count: 6, params: { cores: 1, operations: [compute 100ms] } }
clients:
  users: { target: lb, arrivals: poisson(35/s), timeout: 5s }
expect:
  - p50(users) < 1s
