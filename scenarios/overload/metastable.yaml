# yaml-language-server: $schema=../foretell.schema.json
#
# The API can serve 200 requests per second. It normally gets 140, with a peak of 300 for five seconds. After the peak,
# every request waits longer than its timeout and is sent three times, so the overload sustains itself (Bronson et al.,
# Metastable Failures in Distributed Systems, HotOS 2021). A short queue, adaptive LIFO or a retry budget each ends the
# overload.
#
#     foretell sweep scenarios/overload/metastable.yaml
#
# EXPECTED: fail
name: A metastable overload
question: Which setting ends an overload that outlasts its cause, a peak from 10 s to 15 s?
duration: 50s
nodes:
  api: { model: service, params: { threads: 4, operations: [ compute exponential(20ms) ] } }
network: { latency: 0.5ms }
clients:
  users:
    target: api
    arrivals: profile(0s 140/s, 10s 140/s, 10s 300/s, 15s 300/s, 15s 140/s)
    operations: { read: 100% }
    timeout: 500ms
    attempts: 3
expect:
  - recovers(users) within 25s
report: [ throughput-by-variant ]
sweep:
  setting:
    a queue of at most 40: { nodes.api.params.queueLimit: 40 }
    no remedy: {}
    adaptive LIFO: { nodes.api.params.lifoAfter: 100ms }
    a retry budget of 10 %: { clients.users.budget: share(10%) }
