# Command: run
# Answer: PASS
# Because: 5 connections / 100ms = 50/s of 75/s; waiters are chosen at random, so most have 100ms left of 2s: about 48/s succeed
question: Does Go's pool keep its goodput at 150 % load?
nodes:
  api:
    model: service
    params: { operations: [ call db.read ] }
    calls: { db: { like: go-sql@1.26, limit: pool(5), connection: postgres(maxIdle=5), deadline: 2s } }
  db: { model: postgres, params: { cores: 16, service: constant(100ms) } }
clients:
  users: { target: api, arrivals: poisson(75/s), timeout: 5s }
expect:
  - throughput(users) > 42/s
