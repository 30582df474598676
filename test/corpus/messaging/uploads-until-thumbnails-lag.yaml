# Command: limit
# Answer: 240..265
# Because: 20 threads / (250 ms + the delivery) are just under 80 jobs a second, and 30 % of the uploads make a job.
# Corrected: The first answer was 250 to 267. It left out the delivery, and the limit found is the safe end of an interval.
question: How many uploads per second until thumbnails lag by 30s?
nodes:
  api: { model: service, count: 2, params: { cores: 4, operations: [ compute 5ms, by chance: { 30%: [ publish jobs ] } ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 5, params: { cores: 2, threads: 4, operations: [ compute 50ms, wait exponential(200ms) ] } }
clients:
  users: { target: api, arrivals: poisson(100/s) }
expect:
  - p99(users) < 100ms
  - lag(jobs) < 30s
