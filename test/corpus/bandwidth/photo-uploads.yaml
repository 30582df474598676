# Command: size --vary nodes.api.count=1..10
# Answer: 5
# Because: 20/s x 4MB x 8 = 640Mbps; 640 / (200 x 0.7) = 4.6
question: How many upload servers do we need?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, bandwidth: 200Mbps, params: { operations: { upload: [ compute 5ms, call s3 ] } } }
  s3: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  users: { target: lb, arrivals: poisson(20/s), requestSize: 4MB, timeout: 30s }
expect:
  - utilisation(api.network-in) < 70%
  - p99(users) < 3s
