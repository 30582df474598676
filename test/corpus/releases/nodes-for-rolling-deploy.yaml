# Command: size --vary nodes.api.count=3..12
# Answer: 6
# Because: the gateway passes 20/s of users and 50/s of the crawler: 70/s x 50 ms = 3.5 cores. The rollout takes two nodes out for 20 s at a time: 5 nodes leave 3 (backlog 10/s, seconds of delay), 6 leave 4.
nodes:
  edge: { model: gateway, params: { upstream: lb, limit: 50, burst: 5, limitPer: tenant } }
  lb: { model: load-balancer, params: { upstream: api, balance: least-connections } }
  api: { model: service, count: 4, lifecycle: { start: 20s, preStop: 2s }, params: { cores: 1, operations: [ compute 50ms ] }, versions: { v2: {} } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 30s, maxSurge: 0, maxUnavailable: 2 } }
clients:
  users: { target: edge, arrivals: poisson(20/s) }
  crawler: { target: edge, arrivals: poisson(100/s) }
expect:
  - p90(users) < 700ms in every 10s
