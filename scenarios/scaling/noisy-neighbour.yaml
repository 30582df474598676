# yaml-language-server: $schema=../foretell.schema.json
#
# An API and a batch job share a machine with two cores. The API needs half a core, but it requests only 100m. When the
# batch job runs, the machine divides its cores in proportion to the requests, and the API gets a fifth of a core.
# A request is therefore a guarantee as well as a reservation. With 600m or more, the API keeps up with its load.
#
#     foretell run scenarios/scaling/noisy-neighbour.yaml
#     foretell sweep scenarios/scaling/noisy-neighbour.yaml
#
# EXPECTED: fail
name: A batch job slows down the API on its machine
question: Which CPU request protects a service from its neighbours?
duration: 60s
warmUp: 5s
nodes:
  pool: { model: scaling/machine, params: { allocatableCpu: 2, allocatableMemory: 8Gi } }
  api:
    model: service
    lifecycle: { machines: pool }
    resources: { requests: { cpu: 100m, memory: 512Mi } }
    params: { cores: 1, operations: [ compute 10ms ] }
  batch:
    model: service
    lifecycle: { machines: pool }
    resources: { requests: { cpu: 900m, memory: 4Gi } }
    params: { operations: [ parallel: [ compute 1s, compute 1s, compute 1s, compute 1s ] ] }
clients:
  users: { target: api, arrivals: poisson(50/s), timeout: 5s }
  reports: { target: batch, arrivals: constant(0.1/s) }
expect:
  - p99(users) < 200ms
sweep:
  nodes.api.resources.requests.cpu: [ 100m, 300m, 600m, 1 ]
