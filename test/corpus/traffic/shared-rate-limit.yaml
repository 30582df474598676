# Command: run --no-advice
# Answer: FAIL
# Because: One rate limit shared by all tenants lets a burst of partners use up the tokens of users: 30 + 250 = 280/s against 80/s rejects 70% for 10s of 40s, about 17% overall.
duration: 40s
nodes:
  edge: { model: traffic/gateway, count: 1, params: { upstream: api, limit: 80, period: 1s, limitPer: all } }
  api:
    model: service
    count: 2
    params: { cores: 4, threads: 200, operations: [ compute 3ms ] }
clients:
  users: { target: edge, arrivals: "poisson(30/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
  partners: { target: edge, arrivals: "profile(0s 10/s, 14.9s 10/s, 15s 250/s, 24.9s 250/s, 25s 10/s, 40s 10/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - availability(users) > 99%
