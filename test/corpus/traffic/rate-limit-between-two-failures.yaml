# Command: size --vary nodes.edge.params.limit=100..3000
# Answer: 900..930
# Because: not monotone: goodput = limit up to the capacity 4/4ms = 1000/s, and 0 above it (timeouts); only 901..1000 pass
name: Rate limit in front of an overloaded backend
nodes:
  edge: { model: gateway, params: { upstream: api, limit: 500, period: 1s, burst: 20 } }
  api: { model: service, params: { cores: 4, operations: [ compute exponential(4ms) ] } }
clients:
  users: { target: edge, arrivals: poisson(1500/s), timeout: 500ms }
expect:
  - throughput(users) > 900/s
