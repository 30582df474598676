# Command: size --vary nodes.auth.count=4..24
# Answer: 11
# Because: 9,000/s x 3 ms = 27 cores, which are 67.5 % of 10 nodes and 61.4 % of 11.
question: How many 4-core nodes does the token service need for 9,000/s, with CPU below 65 % and a p99 below 30 ms?
nodes:
  lb: { model: load-balancer, params: { upstream: auth } }
  auth:
    model: service
    count: 8
    params: { cores: 4, operations: [ compute exponential(3ms), call sessions.read ] }
  sessions: { model: redis, params: { hitRatio: 100% } }
clients:
  services: { target: lb, arrivals: poisson(9000/s) }
expect:
  - utilisation(auth.cores) < 65%
  - p99(services) < 30ms
