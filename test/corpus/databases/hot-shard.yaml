# Command: run --no-advice
# Answer: FAIL
# Because: One hot key overloads its shard: zipf(1000, 1.8) gives the top key 53% of 150/s = 80/s x 15ms = 120% of one core, while the mean over 8 shards is 28%.
duration: 30s
nodes:
  store: { model: partitioning/sharded-store, count: 9, params: { cores: 1, service: 15ms, replicas: 1 } }
clients:
  users: { target: store, arrivals: "poisson(150/s)", operations: { read: 100% }, keys: "zipf(1000, 1.8)", timeout: 15s, attempts: 1 }
expect:
  - p95(users) < 300ms
