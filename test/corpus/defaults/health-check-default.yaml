# Command: run
# Answer: PASS
# Because: half of about 6s of 60 lost
duration: 60s
faults: [ { at: 5s, crash: api/1, pinned: true } ]
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: lb, arrivals: constant(10/s) }
expect:
  - availability(users) > 80%
