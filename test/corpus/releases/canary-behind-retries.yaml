# Command: run
# Answer: PASS
# Because: the one canary of five fails 30 %; the balancer retries on another node, so users see no errors; the gate sees 30 % after 45 s and rolls back. An alert on the balancer's errors stays silent.
nodes:
  lb: { model: load-balancer, params: { upstream: api, attempts: 2, retryErrors: true } }
  api: { model: service, count: 5, params: { cores: 2, operations: { read: [ compute 20ms ] } }, versions: { v2: { errors: 30% } } }
  prom: { model: releases/monitoring, params: { targets: [ api, lb ], alerts: { errors: { when: error-rate(lb) > 1%, window: 30s } } } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 40s, strategy: canary, stages: 20%, bake: 45s, monitoring: prom, gate: error-rate < 2% } }
clients:
  users: { target: lb, arrivals: poisson(40/s) }
expect:
  - availability(users) > 99.5%
  - no-pages
  - mean(deploy.rolled-back) > 50%
