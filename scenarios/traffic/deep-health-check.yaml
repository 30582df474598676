# yaml-language-server: $schema=../foretell.schema.json
#
# Only one request in ten needs the database, but the health check queries it too. When the database is down, all
# servers fail their checks. The balancer then refuses every request, even for some seconds after the database is back.
# With a shallow health check, only the orders fail. A panic threshold has the same effect, because it ignores the
# checks when most servers fail them.
#
#     foretell run scenarios/traffic/deep-health-check.yaml
#     foretell sweep scenarios/traffic/deep-health-check.yaml
#
# EXPECTED: fail
name: A deep health check takes every server out
question: Can customers browse while the database is down, if the health check queries the database?
duration: 60s
warmUp: 2s
nodes:
  lb:
    model: traffic/load-balancer
    params: { upstream: shop, check: request }
  shop:
    model: service
    count: 6
    params:
      operations:
        browse: [ compute exponential(5ms) ]
        order: [ compute exponential(5ms), call db.write ]
        health: [ call db.read ]
        ping: [ compute 0.1ms ]
  db: { model: service, params: { kind: store, operations: [ wait exponential(3ms) ] } }
network: { latency: 0.5ms }
clients:
  shoppers: { target: lb, arrivals: poisson(200/s), operations: { browse: 90%, order: 10% } }
faults:
  - { at: 15s, for: 25s, crash: db }
expect:
  - availability(shoppers.browse) > 99.9%
sweep:
  check:
    shallow: { nodes.lb.params.checkOperation: ping }
    deep: {}
    deep with a panic threshold: { nodes.lb.params.panicBelow: 50% }
