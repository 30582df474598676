# yaml-language-server: $schema=../foretell.schema.json
#
# The servers close a connection after 5 s without a request, and the balancer never closes one. A request is reset if
# the balancer sends it in the round trip of 40 ms in which the server closes its connection. Each server gets 0.2
# requests a second, so the share of such pauses is 0.2/s × 40 ms × exp(−0.2/s × 5 s) = 0.3 %. nginx repeats a GET, but
# not a POST. No request fails if the balancer closes first, or if the servers wait longer than any pause.
#
#     foretell run scenarios/traffic/keep-alive-race.yaml
#     foretell sweep scenarios/traffic/keep-alive-race.yaml
#
# EXPECTED: fail
name: The keep-alive race between a balancer and its servers
question: Do requests fail if the servers close idle connections before the balancer does?
duration: 40min
nodes:
  lb:
    model: traffic/load-balancer
    params: { like: nginx@1.22, upstream: api, balance: random, connections: keep-alive }
  api:
    model: service
    count: 10
    connections: { idle: 5s }
    params: { operations: [ wait 10ms ] }
network: { latency: 20ms }
clients:
  users: { target: lb, arrivals: poisson(2/s), operations: { post: 100% } }
expect:
  - availability(users) > 99.9%
sweep:
  first to close:
    the servers, after 5 s: {}
    the servers, after 2 min: { nodes.api.connections.idle: 2min }
    the balancer, after 4 s: { nodes.lb.calls.api.connection: tcp(idle=4s) }
