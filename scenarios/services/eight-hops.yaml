# yaml-language-server: $schema=../foretell.schema.json
#
# A request for a quote passes through eight services, two of them in parallel. Pricing takes the most time on average,
# so it looks like the service to tune. However, the slowest 1 % of the requests spend their time in the stock service,
# which is usually quick but sometimes very slow. Making pricing a third faster leaves the p99 over budget. Hedging the
# request to the stock service meets the budget.
#
#     foretell run scenarios/services/eight-hops.yaml
#     foretell sweep scenarios/services/eight-hops.yaml
#
# EXPECTED: fail
name: 60 ms over eight hops
question: Do eight hops fit into a budget of 60 ms for 99 % of the requests, and which hop determines the p99?
duration: 40s
nodes:
  edge: { model: service, params: { operations: [ compute 0.5ms, call gateway ] } }
  gateway: { model: service, params: { operations: [ compute 1ms, call auth, call quotes ] } }
  auth: { model: service, params: { operations: [ "wait lognormal(p50=2ms, p99=8ms)" ] } }
  quotes:
    model: service
    params:
      operations:
        - compute 2ms
        - parallel: [ call profile, call stock ]
        - call pricing
  profile: { model: service, params: { operations: [ "wait lognormal(p50=4ms, p99=12ms)" ] } }
  stock: { model: service, count: 3, params: { operations: [ "wait lognormal(p50=2ms, p99=60ms)" ] } }
  pricing: { model: service, params: { cores: 4, operations: [ call rates, "compute erlang(16, mean=12ms)" ] } }
  rates: { model: service, params: { operations: [ "wait lognormal(p50=1ms, p99=5ms)" ] } }
network: { latency: "lognormal(p50=0.25ms, p99=1ms)" }
clients:
  users: { target: edge, arrivals: poisson(100/s), operations: { read: 100% } }
expect:
  - p99(users) < 60ms
sweep:
  change:
    hedge after 5ms: { nodes.quotes.calls.stock.hedge: after(5ms) }
    none: {}
    faster pricing: { nodes.pricing.params.operations: [ call rates, "compute erlang(16, mean=8ms)" ] }
    hedge after 10ms: { nodes.quotes.calls.stock.hedge: after(10ms) }
