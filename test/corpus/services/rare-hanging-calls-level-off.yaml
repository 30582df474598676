# Command: run
# Answer: PASS
# Because: 50/s x 0.1 % x 30 min holds 90 of 200 threads, after rising for 30 min. Only the 0.1 % that hang fail, against 1 %, and the p99 stays near 12 ms.
question: Does the API survive a library call that rarely hangs for half an hour?
duration: 10min
nodes:
  api:
    model: service
    count: 2
    params:
      threads: 100
      operations: [ compute 10ms, by chance: { 0.1%: [ wait 30min ] } ]
clients:
  users: { target: api, arrivals: poisson(50/s), timeout: 5s }
expect:
  - availability(users) > 99%
  - p99(users) < 100ms
