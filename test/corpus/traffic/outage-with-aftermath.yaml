# Command: run
# Answer: FAIL
# Because: every request fails for 30 s. The 45 s of uneven load afterwards meet the bound, and must not dilute the outage.
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api, balance: least-connections, check: connect } }
  api: { model: service, count: 6, params: { cores: 1, operations: [ compute 100ms ] } }
clients:
  users: { target: lb, arrivals: poisson(35/s), timeout: 5s }
faults:
  - { for: 30s, partition: "split(api, [lb, users])" }
expect:
  - p50(users) < 1s
