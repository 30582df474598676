# Command: size --vary nodes.api.params.threads=10..200
# Answer: 53..54
# Because: Erlang B with 400/s x 100ms = 40 erlangs loses 1.1% at 52 threads and 0.8% at 53
name: Thread pool without a queue
nodes:
  api: { model: service, params: { threads: 40, queueLimit: 0, operations: [ wait exponential(100ms) ] } }
clients:
  users: { target: api, arrivals: poisson(400/s) }
expect:
  - error-rate(users) < 1%
