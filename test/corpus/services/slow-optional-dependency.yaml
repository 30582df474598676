# Command: run
# Answer: FAIL
# Because: 480/s x 1.7 s = 800 threads are needed, and there are 200.
question: Does the product page survive slow, optional recommendations?
nodes:
  lb: { model: load-balancer, params: { upstream: web } }
  web:
    model: service
    count: 4
    params: { cores: 2, threads: 50, operations: { page: [ compute 4ms, call db.read, call recs ], cart: [ compute 3ms, call db.write ] } }
    calls: { recs: { timeout: 5s, fallback: value(null) }, db: { limit: pool(10) } }
  recs: { model: service, params: { operations: [ "wait lognormal(p50=30ms, p99=90ms)" ] } }
  db: { model: postgres, params: { cores: 8, service: 2ms } }
clients:
  users: { target: lb, arrivals: poisson(600/s), operations: { page: 80%, cart: 20% } }
faults:
  - { at: 20s, for: 30s, slow: recs, by: 50 }
expect:
  - p99(users) < 400ms in every 10s
  - availability(users) > 99.9%
