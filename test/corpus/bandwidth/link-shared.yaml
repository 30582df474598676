# Command: run
# Answer: FAIL
# Because: 10 x 100kB at 1MB/s all end at 1s
duration: 20s
continue: false
network: { links: [ { from: users, to: api, bandwidth: 8Mbps } ] }
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: "every(5s, batch=10)", requestSize: 100kB }
expect:
  - mean(users) < 750ms
