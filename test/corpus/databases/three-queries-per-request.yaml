# Command: run --no-advice
# Answer: FAIL
# Because: 2,000/s x 3 x 8 ms = 48 connections, and there are 40.
question: The order API now makes 3 queries per request. Is a pool of 10 on each of 4 nodes still enough at 2,000/s?
nodes:
  api:
    model: service
    count: 4
    params:
      cores: 4
      threads: 200
      queueLimit: 100
      operations:
        list: [ compute 2ms, repeat 3: [ call db.read ] ]
    calls:
      db: { limit: pool(10) }
  db: { model: postgres, count: 1, params: { cores: 48, service: exponential(6ms) } }
clients:
  users: { target: api, arrivals: poisson(2000/s) }
expect:
  - availability(users) > 99.9%
  - p99(users) < 200ms
