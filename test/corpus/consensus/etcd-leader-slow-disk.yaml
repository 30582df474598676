# Command: run --no-advice
# Answer: FAIL
# Because: A write waits for 1.5 syncs of the leader, or 600 ms. etcd 3.4.16 took 630 ms.
duration: 40s
warmUp: 5s
nodes:
  etcd:
    model: consensus/raft
    count: 3
    params: { like: etcd }
clients:
  app: { target: etcd, arrivals: constant(20/s), operations: { write: 100% }, timeout: 2s }
faults:
  - { at: 10s, for: 12s, disk: leader(etcd), sync: 400ms, pinned: true }
expect:
  - p50(app) < 100ms during faults
