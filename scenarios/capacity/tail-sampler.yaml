# yaml-language-server: $schema=../foretell.schema.json
#
# A tail sampler holds each trace for 10 s, and then keeps it only if it has an error. Exporting it takes another 2 s. A thread
# stands for a place in the buffer, and a trace that finds no place is lost.
#
# By Little's law, 50 traces per second occupy 50 × 10 = 500 places. In an error storm, retries add 100 failed traces per second,
# which occupy 100 × 12 = 1,200 more. A buffer of twice the usual need thus loses traces just when they matter. The size must
# exceed the mean of 1,700 by a few times its standard deviation of √1,700 = 41.
#
#     foretell sweep scenarios/capacity/tail-sampler.yaml
#     foretell size scenarios/capacity/tail-sampler.yaml --vary nodes.sampler.params.threads=1000..3000
name: The buffer of a tail sampler
question: How many traces must a tail sampler hold during an error storm?
duration: 100s
warmUp: 15s
nodes:
  sampler:
    model: service
    resources: { limits: { memory: 512Mi } }
    runtime: { memory: { base: 100Mi, perRequest: 100Ki } }
    params: { threads: 2000, queueLimit: 0, operations: { healthy: [ wait 10s ], failed: [ wait 10s, wait 2s ] } }
clients:
  traces: { target: sampler, arrivals: poisson(50/s), operations: { healthy: 100% }, timeout: 30s }
  storm: { target: sampler, from: 20s, until: 80s, arrivals: poisson(100/s), operations: { failed: 100% }, timeout: 30s }
expect:
  - availability(storm) > 99%
  - restarts(sampler) <= 0
sweep:
  nodes.sampler.params.threads: [ 1000, 2000 ]
