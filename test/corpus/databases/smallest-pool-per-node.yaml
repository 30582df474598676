# Command: size --vary nodes.api.calls.db.limit=pool(1..30)
# Answer: 10
# Because: A node holds 8.8 connections. By Erlang C, the p99 is over 330 ms with 9, and about 120 ms with 10.
question: What is the smallest pool per node for 1,200 queries/s of 20 ms from three nodes, with a p99 below 150 ms?
nodes:
  api:
    model: service
    count: 3
    params: { cores: 4, operations: [ compute 1ms, call db.read ] }
    calls:
      db: { limit: pool(20) }
  db: { model: postgres, count: 1, params: { cores: 64, service: exponential(20ms) } }
clients:
  users: { target: api, arrivals: poisson(1200/s) }
expect:
  - p99(users) < 150ms
