# yaml-language-server: $schema=../foretell.schema.json
#
# A render needs 80 MiB while it runs, and almost nothing while it waits. Once a minute, a build asks for 30 renders at once.
# A semaphore of 6 keeps the pod at 250 + 6 × 80 = 730 MiB of its 1,024 MiB. Without the semaphore, the tenth render kills it.
#
#     foretell run scenarios/services/render-semaphore.yaml
#     foretell run scenarios/services/render-semaphore.yaml --set nodes.render.params.threads=unlimited
name: A semaphore bounds memory
question: Does a concurrency limit prevent an out-of-memory kill?
duration: 5min
nodes:
  render:
    model: service
    resources: { limits: { memory: 1Gi } }
    runtime: { memory: { base: 250Mi, perRequest: 80Mi, perWaiting: 0 } }
    lifecycle: { start: 5s }
    params: { cores: 4, threads: 6, operations: [ compute 200ms, wait 300ms ] }
clients:
  users: { target: render, arrivals: poisson(1/s), timeout: 20s }
  docs-build: { target: render, arrivals: "constant(1/min, batch=30)", timeout: 20s }
expect:
  - restarts(render) <= 0
