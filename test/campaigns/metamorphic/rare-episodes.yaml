# Slow requests sometimes hold all three threads of a node. Five runs of an hour give a p99 of 14.3 s.
nodes:
  api:
    model: service
    count: 4
    params:
      threads: 3
      operations:
        - by chance:
            0.5%:
              - wait 18.447s
            99.5%:
              - wait 1us
        - compute exponential(100ms)
clients:
  users:
    target: api
    arrivals: poisson(35/s)
    operations:
      get: 100%
    timeout: 2000s
expect:
  - p99(users) < 11600ms
  - error-rate(users) < 1%
  - availability(users) > 99%
