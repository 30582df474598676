# yaml-language-server: $schema=../foretell.schema.json
#
# The pods use 30 % of their CPU limit: 30 requests per second need 10 ms each on average, and two pods have 500m each.
# But the limit is a quota of 50 ms in each period of 100 ms. A report needs 130 ms of CPU time, so it is stopped once
# or twice, and takes 180 to 230 ms even on an idle pod. Other requests on that pod are stopped with it.
#
#     foretell run scenarios/scaling/throttled.yaml
#     foretell sweep scenarios/scaling/throttled.yaml
#
# EXPECTED: fail
name: Throttled at 30 % CPU
question: Why is p99 bad at 30 % CPU?
duration: 3min
nodes:
  api:
    model: service
    count: 2
    resources:
      limits: { cpu: 500m }
    params:
      cores: 4
      operations:
        page: [ compute 5ms ]
        report: [ compute 130ms ]
clients:
  users:
    target: api
    arrivals: poisson(30/s)
    operations: { page: 96%, report: 4% }
    history: false
expect:
  - p99(users) < 160ms
sweep:
  nodes.api.resources.limits.cpu: 500m..2:4
