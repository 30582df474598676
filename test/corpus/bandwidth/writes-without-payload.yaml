# Command: run
# Answer: PASS
# Because: writes have no payload
duration: 20s
continue: false
network: { bandwidth: 8Mbps }
nodes:
  db: { model: database, responseSize: 200kB }
clients:
  users: { target: db, arrivals: constant(2/s), operations: { write: 100% } }
expect:
  - p50(users) < 100ms
