# Command: size --vary nodes.bridge.params.threads=5..30
# Answer: 17
# Because: Erlang B at 10 erlangs: 16 lines 2.2 %, 17 lines 1.3 %
duration: 10min
nodes:
  bridge: { model: service, params: { threads: 10, queueLimit: 0, operations: [ wait exponential(500ms) ] } }
clients:
  callers: { target: bridge, arrivals: poisson(20/s) }
expect:
  - error-rate(callers) < 1.75%
