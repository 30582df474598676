# Command: run --no-advice
# Answer: FAIL
# Because: A recreate release stops all old nodes before the new ones are ready: a 15s start in a 60s run loses about 25% of requests.
duration: 60s
nodes:
  lb: { model: traffic/load-balancer, count: 1, params: { upstream: api } }
  api:
    model: service
    count: 4
    params: { cores: 4, threads: 200, operations: [ compute 5ms ] }
    lifecycle: { start: 15s }
    versions: { v2: { errors: 0% } }
  deploy: { model: releases/rollout, count: 1, params: { group: api, version: v2, at: 15s, strategy: recreate } }
clients:
  users: { target: lb, arrivals: "poisson(40/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - availability(users) > 99%
