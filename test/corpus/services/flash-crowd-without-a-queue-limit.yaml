# Command: run
# Answer: FAIL
# Because: 3,000/s exceed the capacity of 2,000/s, and the queue soon takes longer than the timeout.
question: In a flash crowd we cannot buy for, do we keep serving most users?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 5, params: { cores: 4, threads: 8, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: lb, arrivals: "spike(1200/s, 3000/s, at=20s, for=30s)", timeout: 1s }
expect:
  - availability(users) > 60% in every 10s
