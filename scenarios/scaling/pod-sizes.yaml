# yaml-language-server: $schema=../foretell.schema.json
#
# All three variants have 8 cores in total, and use half of them. The slowest 1 % of the requests need over 92 ms of CPU
# time. A pod with 250m gets 25 ms in each period of 100 ms, so it stops such a request at least twice, for 75 ms each
# time. Small pods also cost more, because each one needs memory for its own process. Their advantage is that the loss
# of one pod removes less capacity, which the last command includes.
#
#     foretell sweep scenarios/scaling/pod-sizes.yaml
#     foretell size scenarios/scaling/pod-sizes.yaml --pods api
#     foretell size scenarios/scaling/pod-sizes.yaml --pods api --surviving 'crash(api/1)'
name: Pod sizes
question: Are many small pods better than a few large ones?
duration: 1min
nodes:
  api:
    model: service
    count: 2
    resources:
      limits: { cpu: 4, memory: 512Mi }
    runtime:
      memory: { base: 200Mi, perRequest: 2Mi }
    price: { core: $0.04/h, memory: $0.0045/h }
    params:
      cores: 4
      operations: [ compute exponential(20ms) ]
clients:
  users: { target: api, arrivals: poisson(200/s), balance: random, attempts: 2, history: false, timeout: 1s }
expect:
  - p99(users) < 150ms
sweep:
  pods:
    32 small: { nodes.api.count: 32, nodes.api.resources.limits.cpu: 250m }
    8 medium: { nodes.api.count: 8, nodes.api.resources.limits.cpu: 1 }
    2 large: {}
