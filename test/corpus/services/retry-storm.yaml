# Command: run --no-advice
# Answer: FAIL
# Because: A retry storm keeps api overloaded after a short slowdown ends (metastable failure): capacity 2/25ms = 80/s, load 50/s; 4s at 16/s queues over 130 requests (1.7s > 500ms timeout), then 4 attempts x 50 = 200/s > 80/s for good.
duration: 40s
nodes:
  api:
    model: service
    count: 1
    params: { cores: 2, threads: 200, operations: [ compute 25ms ] }
clients:
  users: { target: api, arrivals: "poisson(50/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 500ms, attempts: 4, backoff: constant(50ms) }
faults:
  - { at: 15s, for: 4s, slow: api, by: 5 }
expect:
  - availability(users) > 75%
