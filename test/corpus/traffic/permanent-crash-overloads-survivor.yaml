# Command: run --no-advice
# Answer: FAIL
# Because: 60/s x 20ms on 2 cores = 60 %. From 20 s one node serves 50/s: 100 % busy, its queue fills at 10/s to 10,
#   then 16.7 % are rejected, latency about 230 ms. Overall availability at most 88.9 %; utilisation of live nodes 80-87 %.
# Edited: utilisation does not take "during faults"; now in every 10s (expected 100 %).
duration: 60s
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { cores: 1, threads: 2, queueLimit: 10, operations: [ compute 20ms ] } }
clients:
  users: { target: lb, arrivals: constant(60/s) }
faults:
  - { at: 20s, crash: api/2 }
expect:
  - availability(users) > 95%
  - utilisation(api.cores) < 75%
  - utilisation(api.cores) < 90% in every 10s
