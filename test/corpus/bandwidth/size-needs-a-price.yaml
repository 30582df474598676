# Command: run
# Answer: FAIL
# Because: 1 MB at 10 MB/s takes 100 ms.
duration: 10s
nodes:
  files: { model: service, params: { operations: [ wait 1ms ] }, responseSize: 1MB }
network: { bandwidth: 10MB/s }
clients:
  users: { target: files, arrivals: constant(5/s), operations: { read: 100% } }
expect:
  - mean(users) < 50ms
