# yaml-language-server: $schema=../foretell.schema.json
#
# Four servers restart in turn, and each is down for 3 s. After a refused connection, nginx sends a server one trial
# request in 10 s, and trusts it again only when such a request ends. A WebSocket does not end. So the 200 sessions pile
# up on the last server. After its restart, four servers accept one session each in 11 s, and need about nine minutes
# for all. With max_fails=0, the sessions are back within 2 s.
#
#     foretell run scenarios/traffic/websockets-behind-nginx.yaml
#     foretell sweep scenarios/traffic/websockets-behind-nginx.yaml
#
# EXPECTED: fail
name: A rolling restart of WebSocket servers behind nginx
question: Do the sessions reconnect after all WebSocket servers behind nginx have restarted in turn?
duration: 90s
nodes:
  lb: { model: traffic/load-balancer, params: { like: nginx@1.22, upstream: gateways } }
  gateways: { model: service, count: 4 }
clients:
  users: { target: lb, sessions: 200, reconnect: 'exponential(1s, factor=1, jitter=50%)' }
faults:
  - { at: 5s, for: 3s, crash: gateways/1 }
  - { at: 25s, for: 3s, crash: gateways/2 }
  - { at: 45s, for: 3s, crash: gateways/3 }
  - { at: 65s, for: 3s, crash: gateways/4 }
expect:
  - mean(users.connected) > 90%
sweep:
  max_fails:
    default: {}
    off: { nodes.lb.params.maxFails: none }
