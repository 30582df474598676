# A pooler with too few server connections, whose database fails over, and another database that it could use.
duration: 8s
nodes:
  it: { model: databases/pooler, params: { upstream: a, poolSize: 1, reserveSize: 1, reserveAfter: 100ms } }
  a: { model: database, count: 3, params: { service: 100ms, failoverAfter: 1s } }
  b: { model: database }
clients:
  app: { target: it, arrivals: poisson(10/s), operations: { read: 100% }, timeout: 5s }
faults:
  - { at: 3s, crash: a/1 }
