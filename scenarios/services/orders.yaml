# yaml-language-server: $schema=../foretell.schema.json
#
# A request occupies a thread for 133 ms on average. 250 requests per second therefore need 34 threads, and 750 need
# 100. Three servers have 96 threads. They sustain the normal load today and next year, but not the peak load of either
# year:
#
#     foretell sweep scenarios/services/orders.yaml
#
# To find the capacity of three servers, their bottleneck, and the time to recover from an overload:
#
#     foretell limit scenarios/services/orders.yaml
#
# Today's peak needs 4 servers, and next year's peak (poisson(1500/s)) needs 7:
#
#     foretell size scenarios/services/orders.yaml --vary nodes.api.count --slo "p99(shoppers) < 900ms" --slo "availability(shoppers) > 99.9%" --set "clients.shoppers.arrivals=poisson(750/s)"
#
# One payment in a hundred fails. Without a second attempt fewer than 99 % of the requests succeed:
#
#     foretell run scenarios/services/orders.yaml --set nodes.api.calls.payments.attempts=1
name: An order service
question: Are three API servers enough today, at the peak, and next year, when everything doubles?
duration: 60s
warmUp: 5s
runs: 5
nodes:
  api:
    model: service
    count: 3
    params: { threads: 32, operations: [ compute 3ms, call database, call payments ] }
    calls:
      database: { balance: in-order, attempts: 2 } # the primary, or its replica if the primary does not respond
      payments: { attempts: 2, timeout: 1s } # both with the same idempotency key
  database: { model: service, count: 2, params: { kind: store, operations: [ wait lognormal(p50=6ms, p99=40ms) ] } }
  payments: { model: service, params: { operations: [ wait lognormal(p50=80ms, p99=600ms), fail 1% ] } }
clients:
  shoppers: { target: api, arrivals: poisson(250/s), operations: { order: 100% }, timeout: 5s, history: false }
expect:
  - p99(shoppers) < 900ms
  - availability(shoppers) > 99.9%
sweep:
  load:
    today: {}
    today's peak: { clients.shoppers.arrivals: poisson(750/s) }
    next year's peak: { clients.shoppers.arrivals: poisson(1500/s) }
    next year: { clients.shoppers.arrivals: poisson(500/s) }
