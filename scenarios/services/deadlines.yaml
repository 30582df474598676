# yaml-language-server: $schema=../foretell.schema.json
#
# The search service can serve 100 requests per second, and for ten seconds it gets 160. Users time out after half a
# second. If the service does not know their deadline, it works through a queue of abandoned requests, and no request
# succeeds until long after the peak. If the deadline is propagated, the service skips those requests, and recovers when
# the peak ends. During the peak, it still starts many requests just before their deadlines. A short queue prevents that
# too.
#
#     foretell run scenarios/services/deadlines.yaml
#     foretell sweep scenarios/services/deadlines.yaml
#
# EXPECTED: fail
name: Deadlines handed down
question: How much work is wasted on abandoned requests, and does deadline propagation help?
duration: 60s
nodes:
  gateway:
    model: service
    params: { operations: [ compute 1ms, call api ] }
    calls: { api: { timeout: 30s } }
  api:
    model: service
    params: { operations: [ compute 2ms, call search ] }
    calls: { search: { timeout: 30s } }
  search: { model: service, params: { threads: 4, operations: [ compute exponential(40ms) ] } }
network: { latency: 0.5ms }
clients:
  users:
    target: gateway
    arrivals: profile(0s 70/s, 15s 70/s, 15s 160/s, 25s 160/s, 25s 70/s)
    operations: { read: 100% }
    deadline: 500ms
    passDeadline: false
expect:
  - recovers(users) within 5s
sweep:
  deadline:
    handed down: { clients.users.passDeadline: true }
    not handed down: {}
    handed down, short queue: { clients.users.passDeadline: true, nodes.search.params.queueLimit: 20 }
