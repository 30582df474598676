# Command: run
# Answer: FAIL
# Because: 200kB at 1MB/s = 200ms
duration: 20s
continue: false
network: { bandwidth: 8Mbps }
nodes:
  db: { model: database, responseSize: { read: 200kB, write: 200kB } }
clients:
  users: { target: db, arrivals: constant(2/s), operations: { write: 100% } }
expect:
  - p50(users) < 100ms
