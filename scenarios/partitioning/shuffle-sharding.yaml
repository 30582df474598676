# yaml-language-server: $schema=../foretell.schema.json
#
# This example follows MacCárthaigh, Workload Isolation Using Shuffle-Sharding, Amazon Builders' Library, 2019. There
# are eight workers, and one tenant's requests crash every worker that they reach. If all tenants share all workers,
# every tenant loses service. With four cells of two workers, 1/4 of the tenants lose service. With shuffle shards of
# two workers, only tenants with the same two workers lose service, which is 1 in C(8, 2) = 28. In total, 13 in 28
# tenants lose at least one worker. Vertical ticks in the chart mark these probabilities.
#
#     foretell sweep scenarios/partitioning/shuffle-sharding.yaml
name: A poisonous tenant
question: If one tenant's requests crash every worker that they reach, how many other tenants are affected?
duration: 12s
runs: 10
nodes:
  router: { model: partitioning/tenants, params: { upstream: worker, sharding: shuffle, workersPerTenant: 2, measureFrom: 3s } }
  worker:
    model: queueing/station
    count: 8
    params: { servers: 1, queueLimit: 100, service: { request: exponential(1ms), poison: 1000s, other: 1ms } }
network:
  latency: 200us
clients:
  tenants: { count: 50, target: router, arrivals: poisson(500/s), operations: { request: 100% }, keys: uniform(400), timeout: 5s, history: false }
  poison: { count: 1, target: router, arrivals: constant(2/s), operations: { poison: 100% }, keys: uniform(1), timeout: 5s, history: false }
sweep:
  nodes.router.params.sharding: [ none, cells, shuffle ]
expect:
  - throughput(tenants) > 10/s
  - error-rate(poison) >= 100%
report: [ measures-by-value, measures, dashboard ]
