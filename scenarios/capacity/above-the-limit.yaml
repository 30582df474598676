# yaml-language-server: $schema=../foretell.schema.json
#
# Three workers finish 30 requests per second at most. For ten minutes 30.9 arrive, so the backlog grows to about
# 0.9 × 600 = 540 requests, and the last of them waits 18 s. Back at 27 per second only 3 per second are spare, and the
# backlog takes another three minutes to drain. A short queue rejects a few percent, and leaves no backlog:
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
