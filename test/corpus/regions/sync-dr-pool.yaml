# Command: limit
# Answer: 130..155
# Because: each write holds a connection for 60 ms RTT + 4 ms; 10 / 0.065 = 154/s. Bottleneck the pool.
regions: { fra: {}, dub: { rtt: { fra: 60ms } } }
nodes:
  api:
    model: service
    placement: [fra]
    params: { cores: 4, operations: [compute 1ms, call db.write] }
    calls: { db: { limit: pool(10) } }
  db: { model: postgres, count: 2, placement: [fra, dub], params: { cores: 8, service: 4ms, replication: sync } }
clients:
  users: { target: api, placement: [fra], arrivals: poisson(60/s) }
expect: [ p99(users) < 400ms ]
