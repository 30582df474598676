# Command: run
# Answer: PASS
# Because: api 100/s x 3ms / 6 cores = 5%, db 2%; exports hold 0.1/s x 20s = 2 of 150 threads; views take about 10ms.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 3
    params:
      cores: 2
      threads: 50
      operations:
        view: [ compute 3ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        export: [ call db.read, wait constant(20s) ]
  cache: { model: redis, params: { hitRatio: 90% } }
  db: { model: postgres, count: 2, params: { cores: 4, service: 5ms } }
clients:
  users: { target: lb, arrivals: poisson(100/s), operations: { view: 99.9%, export: 0.1% }, timeout: 1min }
expect:
  - p99(users.view) < 200ms in every 10s
  - availability(users) > 99.5%
