# yaml-language-server: $schema=../foretell.schema.json
#
# A worked example. 50 messages per second are posted in channels with 200 members on average; sizes are geometric.
# Gateways hold the members' connections; encrypting and writing a message to one member takes 0.5 ms.
#
#     deliveries    50/s x 200 = 10,000/s
#     load          10,000/s x 0.5 ms = 5 busy gateways
#     one message   200 x 0.5 ms = 100 ms of work: 13 ms with 8 idle gateways
#
# Six gateways can handle the load, but a message in a large channel is a burst, and bursts overlap. A gateway's share
# of a burst is geometric too, so its queue is M^X/M/1 (Chaudhry and Templeton, A First Course in Bulk Queues, 1983,
# §3.1), and the time in it is exponential: p99 is 472 ms with 6 gateways, 237 ms with 7, 159 ms with 8, plus 1 ms on
# the network. So the bursts need three more gateways than the load.
#
#     foretell size scenarios/capacity/chat-fan-out.yaml --vary nodes.gateway.count=6..16 --slo "p99(members) < 200ms" --set "expect=[]"
name: Chat fan-out
question: How many gateways are needed to deliver 99 % of messages within 200 ms?
duration: 120s
warmUp: 5s
runs: 10
nodes:
  gateway: { model: queueing/station, count: 8, params: { servers: 1, service: exponential(500us) } }
network:
  latency: 500us
clients:
  members:
    target: gateway
    balance: random
    arrivals: poisson(50/s, batch=geometric(mean=200))
    operations: { delivery: 100% }
    timeout: 60s
    history: false
    maxInFlight: 1000000
expect:
  - p99(members) < 200ms
  - p99(members) > 120ms
  - utilisation(gateway) < 65%
report: [ sizing, latency-percentiles, latency-distribution, stations-over-time ]
