# yaml-language-server: $schema=../foretell.schema.json
#
# The API serves 4 threads ÷ 100 ms = 40 requests a second, and gets 28. It meets its SLO, and the file has no fault. But a
# request that waits for more than 1 s is sent three times. Once the queue is that long, the API gets 84 requests a second and
# never catches up. That ends only below 40 ÷ 3 = 13 a second.
#
# A retry budget keeps the load below 31 a second. A queue of 20 takes only 0.5 s to serve, so that few requests time out.
#
#     foretell sweep scenarios/overload/vulnerable.yaml
#
# EXPECTED: fail
name: A vulnerable design
question: Can a short spike, stall or restart take this healthy API down for good?
duration: 60s
warmUp: 5s
nodes:
  api: { model: service, params: { threads: 4, operations: [ "wait uniform(50ms, 150ms)" ] } }
clients:
  users: { target: api, arrivals: poisson(28/s), operations: { read: 100% }, timeout: 1s, attempts: 3 }
expect:
  - stable
  - availability(users) > 99%
sweep:
  setting:
    no remedy: {}
    a retry budget of 10 %: { clients.users.budget: share(10%) }
    a queue of at most 20: { nodes.api.params.queueLimit: 20 }
