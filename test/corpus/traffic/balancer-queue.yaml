# Command: run
# Answer: PASS
# Because: in M/M/3 with a load of 1, 9.09 % wait, and the mean wait is 4.55 ms.
duration: 10min
warmUp: 10s
runs: 3
network: { latency: 0s }
nodes:
  lb: { model: load-balancer, params: { upstream: api, maxConnections: 1 } }
  api: { model: service, count: 3, params: { cores: 1, operations: [ compute exponential(100ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(10/s) }
expect:
  - delayed(lb) < 20%
  - mean(lb.wait) < 10ms
  - mean(users) < 115ms
