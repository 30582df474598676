# yaml-language-server: $schema=../foretell.schema.json
#
# Every update holds the same lock for 8 ms. Passing the lock on takes another 2 ms: the release travels to the lock
# service and is written to its disk, and the grant travels back. The limit is therefore 1 / 10 ms = 100 updates per
# second, however many workers there are. `foretell limit` finds it and names the lock.
name: A contended lock
question: How many updates per second can one lock protect?
duration: 30s
network: { latency: 0.5ms }
nodes:
  locks:
    model: coordination/locks
    disk: { sync: 1ms }
  workers:
    model: service
    count: 3
    params:
      threads: 8
      operations:
        - with lock(locks, name=ledger): [ compute 8ms ]
clients:
  users: { target: workers, arrivals: poisson(60/s), operations: { update: 100% }, timeout: 1s }
expect:
  - p99(users) < 200ms
  - p99(locks.wait) < 200ms
