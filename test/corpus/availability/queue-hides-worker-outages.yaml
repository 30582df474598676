# Command: run
# Answer: PASS
# Because: only the broker matters to users: unavailability 2min / 5d = 2.8e-4, and 4.2e-4 in the 9th month of 10, against 1e-3.
duration: 30d
nodes:
  api: { model: service, params: { operations: [ publish jobs ] } }
  jobs: { model: queue, params: { consumers: workers } }
  workers: { model: service, count: 2, params: { threads: 2, operations: [ wait 250ms ] } }
clients:
  users: { target: api, arrivals: poisson(10/s) }
faults:
  - { crash: workers, mtbf: 3d, mttr: 30min }
  - { crash: jobs, mtbf: 5d, mttr: constant(2min) }
expect: [ availability(users) > 99.9% ]
