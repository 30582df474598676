# Command: size --vary nodes.ivr.params.threads=5..30
# Answer: 15
# Because: Erlang B with 10 erlangs: 14 lines 5.7 %, 15 lines 3.6 %
duration: 10h
nodes:
  ivr: { model: service, params: { threads: 10, queueLimit: 0, operations: [ wait exponential(60s) ] } }
clients:
  callers: { target: ivr, arrivals: poisson(10/min) }
expect:
  - error-rate(callers) < 4.6%
