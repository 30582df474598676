# Command: run
# Answer: PASS
# Because: The leader is half busy, and the first election belongs to the warm-up.
name: Raft for ten seconds
duration: 10s
nodes:
  kv: { model: raft, count: 3, params: { cores: 1, service: 1ms } }
clients:
  app: { target: kv, arrivals: poisson(500/s), operations: { write: 100% } }
expect:
  - p99(app) < 50ms
