# Command: limit
# Answer: 1780..1882
# Because: 4 x 32 / 68 ms = 1,882/s.
question: A GPU takes 20 ms plus 1.5 ms per item for batches of up to 32. How many requests/s can four GPUs serve within 300 ms?
nodes:
  lb: { model: load-balancer, params: { upstream: gpu } }
  gpu:
    model: service
    count: 4
    params:
      cores: 1
      operations:
        - batch(size=32, wait=10ms): [ compute 20ms + 1.5ms per item ]
clients:
  apps: { target: lb, arrivals: poisson(1000/s) }
expect:
  - p99(apps) < 300ms
