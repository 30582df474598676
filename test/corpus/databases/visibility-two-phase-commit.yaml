# Command: run
# Answer: FAIL
# Because: the worker waits 900 ms and then a cross-region 2PC takes >=150 ms, beyond the 1 s visibility timeout; every message is delivered and committed twice. Remedy: longer visibilityTimeout.
regions: { us: {}, eu: { rtt: { us: 150ms } } }
nodes:
  jobs: { model: queue, placement: us, params: { consumers: worker, visibilityTimeout: 1s } }
  worker: { model: service, count: 2, placement: us, params: { threads: 20, operations: [ wait 900ms, call xa.write ] } }
  xa: { model: transactions/commit, count: 3, placement: [us, eu], params: { timeout: 2s } }
clients:
  app: { target: jobs, placement: us, arrivals: poisson(5/s), keys: uniform(10k) }
expect: [ no-duplicates(jobs), at-least-once(jobs) ]
