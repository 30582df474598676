# Command: run
# Answer: PASS
# Because: one 250MB export a minute takes 20s of 100Mbps (33%), users 8%, total 41%; TCP shares fairly so 50kB takes 8ms, p99 about 25ms; export 21.7s
nodes:
  db: { model: postgres, bandwidth: 100Mbps, params: { cores: 4, service: 2ms } }
clients:
  users: { target: db, arrivals: poisson(20/s), operations: { read: 100% }, responseSize: 50kB }
  export: { target: db, arrivals: "every(1min, batch=1)", operations: { read: 100% }, responseSize: 250MB, timeout: 50s }
expect:
  - p99(users) < 100ms
  - max(export) < 25s
  - utilisation(db.network-out) < 50%
