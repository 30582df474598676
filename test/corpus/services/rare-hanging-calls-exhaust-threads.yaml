# Command: run
# Answer: FAIL
# Because: 50/s x 0.05 % x 4 h would hold 360 threads, and there are 200 (180 %). They run out after about 2.2 h, and most requests then time out.
question: Does the API survive a library call that rarely hangs for four hours?
nodes:
  api:
    model: service
    count: 2
    params:
      threads: 100
      operations: [ compute 10ms, by chance: { 0.05%: [ wait 4h ] } ]
clients:
  users: { target: api, arrivals: poisson(50/s), timeout: 5s }
expect:
  - availability(users) > 99%
