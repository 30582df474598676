# Command: size --vary nodes.auth.count=1..10
# Answer: 5
# Because: 55/s x 100 ms = 5.5 cores: 4 nodes 69 %, 5 nodes 55 %
duration: 1min
nodes:
  lb: { model: load-balancer, params: { upstream: auth } }
  auth: { model: service, params: { cores: 2, operations: [ call db.read, compute 100ms ] } }
  db: { model: postgres }
clients:
  users: { target: lb, arrivals: poisson(55/s) }
expect:
  - utilisation(auth.cores) < 62%
