# Command: run
# Answer: FAIL
# Because: 200/s x 2 MB = 3.2 Gbps, and two nodes have 2 Gbps in all.
question: Can two origin servers with 1 Gbps each serve the video segments that the CDN misses?
nodes:
  origin: { model: service, count: 2, bandwidth: 1Gbps, params: { cores: 8, operations: { segment: [ compute 1ms, wait 5ms ] } } }
clients:
  cdn: { target: origin, arrivals: poisson(200/s), responseSize: { segment: 2MB }, timeout: 4s }
expect:
  - p99(cdn) < 1s
