# Command: run --no-advice
# Answer: FAIL
# Because: One global lock serialises all requests: held 60ms, it admits at most 16.7/s < 20/s, while cores and threads are idle.
duration: 40s
nodes:
  api:
    model: service
    count: 3
    params: { cores: 4, threads: 500, operations: [ compute 1ms, "with lock(locks, name=orders)": [ wait 60ms ] ] }
  locks: { model: coordination/locks, count: 3, params: { lease: 10s } }
clients:
  users: { target: api, arrivals: "poisson(20/s)", operations: { write: 100% }, keys: "uniform(10000)", timeout: 20s, attempts: 1 }
expect:
  - p95(users) < 1s
