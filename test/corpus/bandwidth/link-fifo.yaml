# Command: run
# Answer: PASS
# Because: mean of 0.1..1s = 550ms
duration: 20s
continue: false
network: { links: [ { from: users, to: api, bandwidth: 8Mbps, order: fifo } ] }
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: "every(5s, batch=10)", requestSize: 100kB }
expect:
  - mean(users) < 750ms
