# Command: run
# Answer: FAIL
# Because: The slowest of 20 exponential(20 ms) calls has p99 = 20 x ln(2000) = 152 ms.
question: Is the search p99 under 110 ms when each query goes to all 20 shards?
duration: 60s
nodes:
  search:
    model: service
    params:
      operations:
        query: [ compute 1ms, call every shards ]
  shards:
    model: service
    count: 20
    params:
      cores: 4
      operations:
        query: [ compute exponential(20ms) ]
clients:
  users: { target: search, operations: { query: 100% }, arrivals: poisson(15/s) }
expect:
  - p99(users) < 110ms
