# Command: run
# Answer: FAIL
# Because: About 2,900 disk reads a second exceed the 1,500 of the disk, whose credits then last for an hour.
nodes:
  db: { model: database, count: 1, params: { cores: 8, service: 0.5ms, engine: { kind: b-tree, stored: 500GB, cache: 8GB, disk: { iops: 1500, burstIops: 12000, burstCredits: 5400000 } } } }
clients: { users: { target: db, arrivals: poisson(3000/s), operations: { read: 100% }, keys: uniform(1M) } }
expect: [ p99(users) < 100ms ]
