# Command: run --no-advice
# Answer: FAIL
# Because: A slow dependency holds all shared api threads, starving reads that never call it: 20 buys/s x (50ms x 30) = 30 threads needed of 16, so the queue grows by seconds.
duration: 45s
nodes:
  api:
    model: service
    count: 1
    params: { cores: 4, threads: 16, operations: { read: [ compute 2ms ], buy: [ compute 2ms, call payments ] } }
    calls: { payments: { timeout: 5s, attempts: 1 } }
  payments:
    model: service
    count: 1
    params: { cores: 4, threads: 200, operations: [ wait 50ms ] }
clients:
  users: { target: api, arrivals: "poisson(80/s)", operations: { read: 75%, buy: 25% }, keys: "uniform(10000)", timeout: 10s, attempts: 1 }
faults:
  - { at: 15s, for: 10s, slow: payments, by: 30 }
expect:
  - p99(users.read) < 200ms
