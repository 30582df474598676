# Command: run --no-advice
# Answer: FAIL
# Because: The pause of 20 s exceeds the lease of 6 s. In etcd, a silent leader then costs some holders their leases, so more than 1 % expire.
duration: 60s
warmUp: 0s
runs: 20
nodes:
  locks: { model: coordination/locks, count: 3, params: { like: etcd, lease: 6s } }
  workers:
    model: service
    count: 10
    params:
      operations:
        - with lock(locks): [ wait 35s ]
clients:
  users: { target: workers, arrivals: constant(5/s), operations: { write: 100% }, keys: uniform(1M), from: 5s, until: 7s, timeout: 50s }
faults:
  - { at: 12s, for: 20s, pause: leader(locks), pinned: true }
expect:
  - mean(locks.expired) < 1%
  - error-rate(users) < 1%
