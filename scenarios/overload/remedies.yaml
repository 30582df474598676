# yaml-language-server: $schema=../foretell.schema.json
#
# Each variant applies one remedy to the same overload. The API can serve 200 requests per second. It normally gets 120,
# with a peak of 400 from 10 s to 25 s, so no remedy can serve more than about 69 % of all requests. Users time out
# after half a second.
#
# CoDel drops few requests at first, because it expects senders to slow down. With deadlines alone, the API starts most
# requests just before they expire. Client-side throttling needs a server that rejects requests early, because timeouts
# are detected too late. After a whole window without an accepted request, the client sends only about one request per
# window, so recovery takes many windows.
#
#     foretell sweep scenarios/overload/remedies.yaml
name: One overload, each remedy
question: An API that can serve 200 requests per second gets 400 from 10 s to 25 s. Which remedy keeps it available?
duration: 45s
nodes:
  gateway: { model: traffic/gateway, params: { upstream: web, limit: unlimited, burst: 20 } }
  web:
    model: service
    params: { operations: [ call api ] }
    calls: { api: { timeout: 500ms } }
  api: { model: service, params: { cores: 4, threads: 4, operations: [ compute lognormal(p50=19ms, p99=40ms) ] } }
network: { latency: 0.5ms }
clients:
  users:
    target: gateway
    arrivals: profile(0s 120/s, 10s 120/s, 10s 400/s, 25s 400/s, 25s 120/s)
    operations: { read: 100% }
    timeout: 500ms
observe:
  - availability(users) > 60%
  - recovers(users) within 5s
report: [ throughput-by-variant ]
sweep:
  remedy:
    no remedy: {}
    rate limit of 190/s: { nodes.gateway.params.limit: 190 }
    queue of at most 40: { nodes.api.params.queueLimit: 40 }
    LIFO: { nodes.api.params.discipline: lifo }
    adaptive LIFO: { nodes.api.params.lifoAfter: 100ms }
    CoDel: { nodes.api.params.codelTarget: 5ms }
    deadlines: { clients.users.deadline: 500ms }
    client-side throttling: { nodes.web.calls.api.pace: 'throttle(2, window=5s)' }
    backpressure: { nodes.web.calls.api.limit: pool(8), nodes.web.params.threads: 16, nodes.web.params.queueLimit: 20 }
    adaptive limit, AIMD: { nodes.web.calls.api.limit: aimd(slow=200ms) }
    adaptive limit, Vegas: { nodes.web.calls.api.limit: vegas }
    adaptive limit, gradient: { nodes.web.calls.api.limit: gradient }
