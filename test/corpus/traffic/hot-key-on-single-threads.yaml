# Command: limit
# Answer: 5000..7800
# Because: The top key has 19.6 % of the load, and its shard 25 to 38 % in all. A shard serves 2,000/s.
question: How many counter updates can 8 single-threaded shards take with a hot key?
nodes:
  router: { model: load-balancer, params: { upstream: shards, balance: hash } }
  shards: { model: service, count: 8, params: { cores: 1, operations: [ compute 0.5ms ] } }
clients:
  users: { target: router, arrivals: poisson(4000/s), keys: "zipf(100k, 1.2)" }
expect:
  - p99(users) < 25ms
