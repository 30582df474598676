# Command: run
# Answer: FAIL
# Because: Exports hold 0.6 of the 4 threads of a node on average. Three or more overlap for 2 % of the time, and pages need 1.2 threads.
name: Rare exports on sync workers
question: One request in 1,000 is a 30 s CSV export. Do pages keep a p99 below 500 ms on 2 x 4 gunicorn workers?
nodes:
  web:
    model: service
    count: 2
    params:
      cores: 4
      threads: 4
      operations:
        page: [ compute 20ms, wait exponential(40ms) ]
        export: [ wait 30s ]
clients:
  users:
    target: web
    arrivals: poisson(40/s)
    operations: { page: 99.9%, export: 0.1% }
    timeout: 60s
expect:
  - p99(users.page) < 500ms
