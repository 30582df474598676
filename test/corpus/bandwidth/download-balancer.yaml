# Command: limit
# Answer: 50..62.5
# Because: all 2MB downloads cross one 1Gbps balancer: 125MB/s / 2MB = 62.5/s, a little less for the p99
question: How many downloads per second can one balancer carry?
nodes:
  lb: { model: load-balancer, bandwidth: 1Gbps, params: { upstream: files } }
  files: { model: service, count: 3, bandwidth: 1Gbps, params: { operations: [ compute 2ms ] } }
clients:
  users: { target: lb, arrivals: poisson(30/s), responseSize: 2MB, timeout: 10s }
expect:
  - p99(users) < 1s
