# yaml-language-server: $schema=../foretell.schema.json
#
# There are twelve workers, in racks of two, and one rack fails. If each rack is a cell, 1/6 of the tenants lose all
# their workers. With shuffle shards of two workers, only 1 in C(12, 2) = 66 tenants loses both workers. Another 20 in
# 66 lose one worker and use the other, so 21 in 66 are affected. Vertical ticks in the chart mark these probabilities.
#
#     foretell sweep scenarios/partitioning/cell-failure.yaml
name: A cell fails
question: How many tenants lose service when a rack fails, with racks as cells and with shuffle shards?
duration: 12s
runs: 10
nodes:
  router: { model: partitioning/tenants, params: { upstream: worker, sharding: cells, workersPerTenant: 2, measureFrom: 3s } }
  worker: { model: queueing/station, count: 12, params: { servers: 1, queueLimit: 100, service: exponential(1ms) } }
network:
  latency: 200us
clients:
  tenants: { count: 50, target: router, arrivals: poisson(500/s), operations: { request: 100% }, keys: uniform(400), timeout: 5s, history: false }
faults:
  - { at: 2s, for: 10s, crash: worker/1 }
  - { at: 2s, for: 10s, crash: worker/2 }
sweep:
  nodes.router.params.sharding: [ cells, shuffle ]
expect:
  - availability(tenants) > 70%
report: [ measures-by-value, measures, dashboard ]
