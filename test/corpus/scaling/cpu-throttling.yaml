# Command: run --no-advice
# Answer: FAIL
# Because: The CPU limit throttles each request although mean use is low: 250m is 25ms per 100ms period, so 60ms of work spans 3 periods (over 135ms); mean use is 1/s x 60ms = 24% of the limit per pod.
duration: 120s
nodes:
  api:
    model: service
    count: 4
    params: { cores: 4, threads: 200, operations: [ compute 60ms ] }
    resources: { requests: { cpu: 250m, memory: 512Mi }, limits: { cpu: 250m, memory: 512Mi } }
clients:
  users: { target: api, arrivals: "poisson(4/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - p95(users) < 120ms
