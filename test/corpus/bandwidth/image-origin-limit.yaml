# Command: limit
# Answer: 1150..1250
# Because: 2 x 125 MB/s / 200 kB = 1,250/s.
question: How many 200 kB images per second can two origin servers with 1 Gbps each deliver?
nodes:
  origin:
    model: service
    count: 2
    bandwidth: 1Gbps
    params: { cores: 8, operations: { image: [ compute 1ms ] } }
clients:
  browsers:
    target: origin
    arrivals: poisson(500/s)
    responseSize: { image: 200kB }
expect:
  - p99(browsers) < 250ms
