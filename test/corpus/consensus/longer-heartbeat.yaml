# Command: run --no-advice
# Answer: PASS
# Because: A write takes two round trips and a sync, or 5 ms, whatever the heartbeat.
duration: 60s
warmUp: 20s
nodes:
  etcd:
    model: consensus/raft
    count: 3
    params: { heartbeat: 500ms, electionTimeout: "uniform(5s, 10s)", reads: read-index }
clients:
  app: { target: etcd, arrivals: constant(20/s) }
expect:
  - p99(app) < 100ms
