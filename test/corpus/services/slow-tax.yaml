# Command: run
# Answer: FAIL
# Because: tax slows to 4 s: 20/s x 4 s = 80 threads, api has 40. Browse starves. Bottleneck api threads held by tax; remedy timeout, bulkhead or threads.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 2
    params:
      cores: 2
      threads: 20
      operations:
        browse: [ compute 5ms ]
        checkout: [ compute 5ms, call tax ]
    calls:
      tax: { timeout: 10s }
  tax: { model: service, params: { operations: [ wait 200ms ] } }
clients:
  users: { target: lb, arrivals: poisson(100/s), operations: { browse: 80%, checkout: 20% } }
faults:
  - { at: 20s, for: 30s, slow: tax, by: 20 }
expect:
  - p99(users.browse) < 200ms in every 10s
