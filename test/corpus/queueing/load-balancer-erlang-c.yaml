# Command: run
# Answer: PASS
# Because: With the round trip, Erlang C for 10 servers at a load of 8.16 is 45 %, and the mean is 129 ms.
nodes:
  lb: { model: load-balancer, params: { upstream: api, maxConnections: 1, balance: least-connections } }
  api: { model: service, count: 10, params: { operations: [ wait exponential(100ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(80/s), timeout: 10s }
expect:
  - mean(users) < 150ms
  - delayed(lb) < 50%
