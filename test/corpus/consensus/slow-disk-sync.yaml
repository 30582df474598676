# Command: run --no-advice
# Answer: FAIL
# Because: Every Raft commit waits for a slow disk sync: at least 40ms per write against a 25ms bound, with cores at 30/s x 1ms / 4 < 1%.
duration: 30s
warmUp: 3s
nodes:
  store: { model: consensus/raft, count: 3, params: { cores: 4, service: 1ms, reads: read-index }, disk: { sync: 40ms } }
clients:
  users: { target: store, arrivals: "poisson(30/s)", operations: { write: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - p50(users) < 25ms
