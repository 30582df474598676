# Command: run
# Answer: FAIL
# Because: over random rings with 15 points for each node, the busiest node is more than 52 % busy on average.
duration: 10min
warmUp: 10s
nodes:
  kv: { model: partitioning/sharded-store, count: 5, params: { partitioner: ring, virtualNodes: 15, slots: 256, cores: 1, service: 400ms, heartbeat: 1s, nodeTimeout: 10s } }
clients:
  app: { target: kv, arrivals: poisson(4/s), operations: { read: 100% }, balance: by-key, timeout: 60s }
expect:
  - utilisation(kv.cores) < 50%
