# Command: run
# Answer: FAIL
# Because: two of three etcd nodes are in us; while us is out (60 s) there is no leader, and 6 runs are missed although eu has a worker and the database. At-most-once holds. Remedy: a third region.
regions: { us: {}, eu: { rtt: { us: 40ms } } }
nodes:
  locks: { model: coordination/locks, count: 3, placement: [us, eu], params: { like: etcd, lease: 5s } }
  db: { model: postgres, placement: eu }
  cron:
    model: service
    count: 2
    placement: [us, eu]
    params:
      schedule: { settle: 10s }
      operations:
        settle:
          - if leader(locks): [ call db.write ]
faults: [ { at: 33s, for: 60s, outage: region(us) } ]
expect: [ at-least-once-per-period(cron.settle), at-most-once-per-period(cron.settle) ]
