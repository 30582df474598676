# Command: run --no-advice
# Answer: FAIL
# Because: Least-connections sends most traffic to a node that fails fast and still passes connect checks (black hole): healthy nodes each hold a request for 200ms, the bad one holds none, so it draws about 80% instead of 25% for half the run: 40% errors rather than 12.5%.
duration: 40s
nodes:
  lb: { model: traffic/load-balancer, count: 1, params: { upstream: api, balance: least-connections, check: connect, attempts: 1 } }
  api:
    model: service
    count: 4
    params: { cores: 4, threads: 200, operations: [ compute 1ms, wait 200ms ] }
clients:
  users: { target: lb, arrivals: "poisson(80/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
faults:
  - { at: 10s, for: 20s, fail: api/2, share: 100% }
expect:
  - availability(users) > 80%
