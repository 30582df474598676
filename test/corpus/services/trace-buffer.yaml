# Command: limit
# Answer: 29..31.2
# Because: (256Mi - 100Mi) / 1Mi = 156 traces, each held 5s: 31.2/s at constant arrivals.
nodes:
  sampler:
    model: service
    resources: { limits: { memory: 256Mi } }
    runtime: { memory: { base: 100Mi, perRequest: 1Mi } }
    params: { threads: 2000, queueLimit: 0, operations: [ wait 5s ] }
clients:
  apps: { target: sampler, arrivals: constant(20/s) }
expect:
  - restarts(sampler) <= 0
