# Command: run
# Answer: FAIL
# Because: pick-first uses one connection: 10 streams / 200ms = 50/s < 70/s, despite three servers
question: Do three gRPC servers with 10 streams each carry 70/s?
nodes:
  api:
    model: service
    params: { operations: [ call backend ] }
    calls: { backend: { like: grpc-js@1.14, connection: tcp(streams=10) } }
  backend: { model: service, count: 3, params: { operations: [ wait 200ms ] } }
clients:
  users: { target: api, arrivals: poisson(70/s), timeout: 5s }
expect:
  - p99(users) < 1s
