# yaml-language-server: $schema=../foretell.schema.json
#
# A worked example. Users post 50 messages per second. Channel sizes follow a geometric distribution with a mean of 200
# members. Gateways hold the members' connections. Encrypting and sending a message to one member takes 0.5 ms.
#
#     deliveries    50/s x 200 = 10,000/s
#     load          10,000/s x 0.5 ms = 5 busy gateways
#     one message   200 x 0.5 ms = 100 ms of work: 13 ms with 8 idle gateways
#
# Six gateways can handle the average load. However, a message in a large channel causes a burst of deliveries, and
# bursts overlap. Each gateway is an M^X/M/1 queue with geometric batch sizes, so its response time is exponentially
# distributed (Chaudhry and Templeton, A First Course in Bulk Queues, 1983, §3.1). The p99 is 472 ms with 6 gateways,
# 237 ms with 7 and 159 ms with 8, plus 1 ms on the network. The goal therefore needs three more gateways than the 5
# that the average load keeps busy.
#
#     foretell size scenarios/capacity/chat-fan-out.yaml --vary nodes.gateway.count=6..16 --slo "p99(members) < 200ms" --set "expect=[]"
name: Chat fan-out
question: How many gateways are needed to deliver 99 % of messages within 200 ms?
duration: 120s
warmUp: 5s
effort: 6 # bursts make the p99 vary, and the usual budget allows only four of these large runs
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
expect:
  - p99(members) < 200ms
  - p99(members) > 120ms
  - utilisation(gateway) < 65%
report: [ sizing, latency-percentiles, latency-distribution, dashboard ]
