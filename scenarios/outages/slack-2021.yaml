# yaml-language-server: $schema=../foretell.schema.json
#
# Slack, 4 January 2021: https://slack.engineering/slacks-outage-on-january-4th-2021/
#
# The scenario shows the mechanism and does not reproduce the numbers.
#
# From the source: packet loss made the threads of the web tier wait, so its CPU usage fell and it was scaled in. The peak at
# 7:00 saturated it. High thread utilisation then made the autoscaler request 1,200 servers. The provisioning service was
# overloaded, so most of these servers did not serve traffic. One fix is to load test that service regularly. The last variant
# assumes that it then keeps up.
#
# Assumed: all other numbers, at a small scale. The overloaded provisioning service is modelled as a fixed delay. Each user
# waits for a response before sending the next request.
#
# With 25 % packet loss in each direction, a call times out 0.78 times on average before it succeeds. Each timeout takes 2 s, so
# a request takes 1.6 s. The users' request rate falls from 30/s to 12/s, and CPU usage falls from 30 % to 12 %. The autoscaler
# leaves 4 servers with 40 threads in total. The peak alone needs another 25/s × 1.6 s = 40 threads.
#
#     foretell sweep scenarios/outages/slack-2021.yaml
# EXPECTED: fail
name: 'Slack 2021: the web tier scales in during packet loss'
question: Can the web tier serve the peak on the hour after packet loss has made it look idle?
duration: 7min
nodes:
  web:
    model: service
    count: 8
    lifecycle: { provision: 10min, start: 10s }
    params: { cores: 1, threads: 10, queueLimit: 20, operations: [ compute 80ms, call backend ] }
    calls: { backend: { timeout: 2s, attempts: 10 } }
  backend: { model: service, params: { operations: [ wait 2ms ] } }
  autoscaler:
    model: scaling/autoscaler
    params: { group: web, max: 20, metric: [ cpu(web), utilisation(web.threads) ], target: [ 30%, 60% ], scaleDownWindow: 1min }
clients:
  users:
    target: web
    count: 32
    arrivals: closed(think=exponential(1s))
    operations: { send: 100% }
    timeout: 30s
  peak:
    target: web
    arrivals: profile(0s 0/s, 150s 0/s, 5min 25/s)
    operations: { send: 100% }
    timeout: 30s
faults:
  - { at: 45s, degrade: web, to: backend, loss: 25% }
expect:
  - availability(peak) > 99%
sweep:
  remedy:
    as it was: {}
    provisioning keeps up: { nodes.web.lifecycle.provision: 10s }
