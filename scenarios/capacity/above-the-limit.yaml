# yaml-language-server: $schema=../foretell.schema.json
#
# Three workers can finish at most 30 requests per second. For ten minutes, 30.9 requests per second arrive. The backlog
# grows to about 0.9 × 600 = 540 requests, and the last request waits 18 s. The load then returns to 27 per second. With
# a spare capacity of only 3 per second, the backlog takes another three minutes to drain. A short queue rejects a few
# percent of the requests, but leaves no backlog:
#
#     foretell run scenarios/capacity/above-the-limit.yaml --set nodes.api.params.queueLimit=30
name: Ten minutes at 3 % above the limit
question: How slow does a service get in ten minutes at 3 % above its capacity, and how long does it take to recover?
duration: 20min
runs: 5
nodes:
  api:
    model: queueing/station
    params: { servers: 3, service: 'uniform(50ms, 150ms)' }
clients:
  users:
    target: api
    arrivals: profile(1min 27/s, 1min 30.9/s, 11min 30.9/s, 11min 27/s)
    operations: { request: 100% }
    timeout: 1min
expect:
  - recovers(users) within 7min
observe:
  - recovers(users) within 1min
