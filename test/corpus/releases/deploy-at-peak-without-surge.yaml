# Command: run --no-advice
# Answer: FAIL
# Because: Six of eight pods serve 1,200 of 1,400/s.
question: Can we deploy at the peak of 1,400/s with maxUnavailable 25 % and no surge, if a pod needs 45 s to start?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 8
    lifecycle: { start: 45s }
    versions: { v2: {} }
    params: { cores: 2, threads: 32, queueLimit: 32, operations: [ compute exponential(10ms) ] }
  deploy:
    model: releases/rollout
    params: { group: api, version: v2, like: kubernetes@1.34, maxSurge: 0, maxUnavailable: 25% }
clients:
  users: { target: lb, arrivals: poisson(1400/s) }
expect:
  - availability(users) > 99.5% in every 30s
