# yaml-language-server: $schema=../foretell.schema.json
#
# Each node fails at random, at the stated rate. Foretell simulates one episode of each kind of failure, and weights it by
# its rate. A lost API server costs about 2 s, until the balancer stops sending to it. A lost primary costs the whole
# failover, and so uses most of the error budget, although it is 13 times rarer.
name: Three nines a month
question: Do we make 99.9 % a month if each API server dies once a week, and each database node once a month?
duration: 30d
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 3, params: { cores: 2, operations: [ compute 5ms, call db ] } }
  db: { model: postgres, count: 2, params: { cores: 4, service: 3ms, failoverAfter: 60s } }
clients:
  users: { target: lb, arrivals: poisson(20/s), operations: { read: 90%, write: 10% } }
faults:
  - { crash: api, mtbf: 7d, mttr: 10min }
  - { crash: db, mtbf: 30d, mttr: 30min }
expect:
  - availability(users) > 99.9%
