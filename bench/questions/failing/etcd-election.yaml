question: Do writes to etcd stay below 500 ms when the leader crashes?
nodes:
  etcd: { model: consensus/raft, count: 3, params: { like: etcd }, disk: { sync: 2ms } }
network: { latency: 1ms }
clients:
  app: { target: etcd, arrivals: poisson(500/s), operations: { read: 60%, write: 40% }, keys: uniform(10k), timeout: 1s, attempts: 5 }
faults:
  - { at: 10s, for: 10s, crash: leader(etcd) }
expect:
  - p99(app.write) < 500ms
