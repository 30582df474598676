# Command: size --vary nodes.api.count=1..12
# Answer: 6
# Because: 220/s x 30 ms = 6.6 cores; 5 nodes 66 %, 6 nodes 55 %
duration: 40s
nodes:
  lb: { model: traffic/load-balancer, params: { like: nginx@1.22, upstream: api } }
  api: { model: service, params: { cores: 2, operations: [ compute 30ms ] } }
clients:
  users: { target: lb, arrivals: poisson(220/s) }
expect:
  - utilisation(api.cores) < 60%
