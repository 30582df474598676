# Command: limit
# Answer: 185..200
# Because: 16 cores / 80 ms = 200/s; with constant work and round robin, the p99 reaches 1 s only above 97 % load.
question: How many logins per second can four nodes hash with bcrypt?
nodes:
  lb: { model: load-balancer, params: { upstream: auth } }
  auth: { model: service, count: 4, params: { cores: 4, operations: { login: [ compute 80ms ] } } }
clients:
  users: { target: lb, arrivals: poisson(100/s), timeout: 5s }
expect:
  - p99(users) < 1s
