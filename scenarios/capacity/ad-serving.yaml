# yaml-language-server: $schema=../foretell.schema.json
#
# A worked example: an ad must be delivered within 60 ms for 99 % of 1,000 requests per second. Each request passes a
# front end, a profile store, a ranking service that selects bidders, and an auction. The auction calls ten bidders in
# parallel and needs nine responses; after 45 ms there is no ad.
#
#     front end   2 ms on 3 servers   2.9 ms with its queue (M/M/3; Jackson, Operations Research 5, 1957)
#     profiles    3 ms on 4 servers   4.5 ms (M/M/4)
#     ranking     5 ms on 7 servers   5.5 ms
#     auction     the second slowest of ten bidders with a median of 8 ms: 17.5 ms
#     network     five times 0.3 ms
#
# The means add up to 32 ms. Percentiles do not add up, so they need a simulation. The critical path in the report
# shows each hop's share of the latency. Waiting for all ten bidders would exceed the budget:
#
#     foretell run scenarios/capacity/ad-serving.yaml
#     foretell run scenarios/capacity/ad-serving.yaml --set nodes.auction.params.quorum=0
name: An ad within 60 ms
question: Are 99 % of the ads delivered within 60 ms, and where is the time spent?
duration: 60s
warmUp: 5s
runs: 5
nodes:
  frontend: { model: queueing/station, params: { servers: 3, service: exponential(2ms), next: { profiles: 100% } } }
  profiles: { model: queueing/station, params: { servers: 4, service: exponential(3ms), next: { ranking: 100% } } }
  ranking: { model: queueing/station, params: { servers: 7, service: "erlang(4, mean=5ms)", next: { auction: 100% } } }
  auction: { model: queueing/fork-join, params: { upstream: bidder, quorum: 9, timeout: 45ms } }
  bidder: { model: queueing/station, count: 10, params: { servers: unlimited, service: "lognormal(p50=8ms, p99=40ms)" } }
network:
  latency: lognormal(p50=300us, p99=1ms)
clients:
  users: { target: frontend, balance: pinned, arrivals: poisson(1000/s), operations: { request: 100% }, timeout: 200ms, history: false }
expect:
  - p99(users) < 60ms
  - availability(users) > 99.5%
report: [ latency-percentiles, latency-distribution, dashboard ]
