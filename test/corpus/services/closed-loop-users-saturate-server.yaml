# Command: run
# Answer: PASS
# Because: 2 cores at 200 ms serve 10/s. With 300 users who think for 20 s, the response time is 300/10 - 20 = 10 s (p99 about 14 s, and at most 30 s if all start at once), against 45 s.
question: Do 300 clerks get answers within 45 s from a saturated server?
nodes:
  erp: { model: service, params: { cores: 2, operations: [ compute exponential(200ms) ] } }
clients:
  clerks:
    target: erp
    count: 300
    arrivals: closed(think=exponential(20s))
    timeout: 2min
expect:
  - p99(clerks) < 45s
  - throughput(clerks) > 6/s
