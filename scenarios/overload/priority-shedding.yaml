# yaml-language-server: $schema=../foretell.schema.json
#
# Checkout and recommendations share an API that can serve 200 requests per second. Recommendation requests grow to 400
# per second. Serving checkout requests first does not help, because a full queue rejects them like any other request.
# Shedding by priority keeps checkout available.
#
#     foretell sweep scenarios/overload/priority-shedding.yaml
name: Shedding by priority
question: Does checkout stay available while recommendations overload the API?
duration: 35s
nodes:
  api:
    model: service
    params: { threads: 4, cores: unlimited, queueLimit: 40, shed: by-priority, operations: [ compute exponential(20ms) ] }
network: { latency: 0.5ms }
clients:
  checkout: { target: api, priority: 0, arrivals: poisson(50/s), operations: { buy: 100% } }
  recommendations:
    target: api
    priority: 1
    arrivals: profile(0s 80/s, 10s 80/s, 10s 400/s, 25s 400/s, 25s 80/s)
    operations: { read: 100% }
expect:
  - availability(checkout) > 99%
report: [ throughput-by-variant ]
sweep:
  queue:
    sheds by priority: {}
    no priorities: { nodes.api.params.shed: newest }
    serves by priority: { nodes.api.params.shed: newest, nodes.api.params.discipline: priority }
    sheds and serves by priority: { nodes.api.params.discipline: priority }
