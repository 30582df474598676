# Command: run
# Answer: FAIL
# Because: 2 x 8 threads / 0.41 s = 39/s against 60/s offered
duration: 1min
nodes:
  lb: { model: traffic/load-balancer, params: { like: nginx@1.22, upstream: web } }
  web: { model: service, count: 2, params: { threads: 8, operations: [ compute 10ms, call kyc ] } }
  kyc: { model: service, params: { operations: [ wait 400ms ] } }
clients:
  users: { target: lb, arrivals: poisson(60/s) }
expect:
  - p95(users) < 1s
