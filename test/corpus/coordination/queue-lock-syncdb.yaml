# Command: limit
# Answer: 15..19
# Because: a global lock is held for a sync cross-region commit (50 ms + 2 ms + ~3 ms disk and handover): 18/s, however many workers. Bottleneck: the lock.
regions: { us: {}, eu: { rtt: { us: 50ms } } }
nodes:
  jobs: { model: queue, placement: us, params: { consumers: worker } }
  worker:
    model: service
    count: 4
    placement: us
    params:
      threads: 4
      operations:
        - with lock(locks, name=invoice): [ call db.write ]
  locks: { model: coordination/locks, placement: us }
  db: { model: postgres, count: 2, placement: [us, eu], params: { replication: sync, service: 2ms } }
clients:
  app: { target: jobs, placement: us, arrivals: poisson(10/s), keys: uniform(10k) }
expect: [ p99(jobs.done) < 3s ]
