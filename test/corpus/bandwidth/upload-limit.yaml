# Command: limit
# Answer: 20..25
# Because: 1 Gbit/s / (5 MB x 8) = 25/s; the bottleneck is the network link.
question: How many 5 MB photo uploads per second can one server with a 1 Gbit/s link take?
duration: 2m
nodes:
  upload:
    model: service
    bandwidth: 1Gbps
    params:
      cores: 4
      operations:
        put: [ compute 20ms ]
clients:
  phones: { target: upload, arrivals: poisson(5/s), size: 5MB }
expect:
  - p95(phones) < 2s
