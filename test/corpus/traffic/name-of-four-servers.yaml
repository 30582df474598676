# Command: run
# Answer: PASS
# Because: with `hash consistent`, nginx 1.22.1 uses the four addresses of a name in turn: 100/s x 4 ms / 4 = 10 %.
duration: 5s
runs: 2
nodes:
  lb: { model: load-balancer, params: { like: nginx, upstream: name, balance: consistent-hash } }
  name: { model: regions/dns, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 1, operations: [ compute 4ms ] } }
clients:
  users: { target: lb, arrivals: constant(100/s), keys: uniform(1) }
expect:
  - utilisation(api.cores) < 20%
