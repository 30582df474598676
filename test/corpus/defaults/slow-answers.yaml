# Command: run
# Answer: PASS
# Because: The p99 of the work is 20 s, and 5 of 16 threads are busy.
duration: 20min
nodes:
  llm: { model: service, count: 2, params: { threads: 8, operations: [ "wait lognormal(p50=4s, p99=20s)" ] } }
clients:
  users: { target: llm, balance: round-robin, arrivals: poisson(1/s), operations: { ask: 100% } }
expect:
  - p99(users) < 30s
