# Command: size --vary nodes.api.count=1..10
# Answer: 4
# Because: 33 quotes/s x 2 s = 66 threads when the carrier is slow; 60 overloads, 80 is 83% busy.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 2
    params: { threads: 20, operations: { quote: [call carrier], track: [compute 3ms] } }
    calls: { carrier: { timeout: 5s } }
  carrier: { model: service, params: { operations: [wait 200ms] } }
clients:
  users: { target: lb, timeout: 10s, arrivals: poisson(66/s), operations: { quote: 50%, track: 50% } }
faults: [ { at: 20s, for: 90s, slow: carrier, by: 10 } ]
expect: [ p95(users.track) < 1500ms during faults ]
