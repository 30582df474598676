# yaml-language-server: $schema=../foretell.schema.json
#
# The API can serve 400 requests per second. One tenant sends 450 per second, and 50 quiet tenants send 50 per second in
# total. In a shared queue, the quiet tenants wait behind the noisy one and are rejected as often. A limit of 4
# concurrent requests per tenant protects them, but leaves threads idle. Fair queueing protects them and gives all the
# remaining capacity to the noisy tenant.
#
#     foretell sweep scenarios/tenants/noisy-tenant.yaml
name: A noisy tenant
question: Does a limit per tenant or fair queueing protect the quiet tenants from a noisy one?
duration: 2min
keyClasses: { noisy: top(1), quiet: rest }
nodes:
  gateway: { model: traffic/gateway, params: { upstream: api, limit: unlimited } }
  api:
    model: service
    params: { threads: 8, cores: unlimited, queueLimit: 200, discipline: fair, operations: [ compute exponential(20ms) ] }
network: { latency: 0.5ms }
clients:
  users: { target: gateway, arrivals: poisson(500/s), keys: "hot(51, 1, 90%)", operations: { read: 100% } }
expect:
  - p99(users.quiet) < 150ms
sweep:
  isolation:
    limit per tenant:
      nodes.api.params.discipline: fifo
      nodes.gateway.calls.api.keyLimit: pool(4, queueLimit=10)
    shared queue: { nodes.api.params.discipline: fifo }
    fair queueing: {}
