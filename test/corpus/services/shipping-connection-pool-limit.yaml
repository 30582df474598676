# Command: limit
# Answer: 560..600
# Because: 3 nodes x 10 connections / 50 ms = 600/s, less the network round trip; the CPU would allow 6000/s.
question: How many shipping quotes per second fit through the connection pools to the carrier?
nodes:
  api:
    model: service
    count: 3
    params: { cores: 2, operations: { quote: [ compute 1ms, call carrier ] } }
    calls:
      carrier: { limit: pool(10), timeout: 2s }
  carrier: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  shops: { target: api, arrivals: poisson(300/s), timeout: 3s }
expect:
  - p99(shops) < 500ms
