# Command: run
# Answer: FAIL
# Because: 0.35/s x 60s = 21 threads needed; 20 of 30 remain for good, so lag grows 0.05s per s and passes 15min in about 5h.
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 3, params: { threads: 10, operations: [ wait constant(60s) ] } }
clients:
  uploads: { target: jobs, arrivals: poisson(0.35/s) }
faults:
  - { at: 30s, crash: worker/1 }
expect:
  - lag(jobs) < 15min
