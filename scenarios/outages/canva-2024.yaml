# yaml-language-server: $schema=../foretell.schema.json
#
# https://canva.dev/blog/engineering/canva-incident-report-api-gateway-outage. The scenario shows the mechanism and does not
# reproduce the numbers.
#
# From the source: the CDN took 20 minutes to fetch one new file, and collapsed over 270,000 requests onto that fetch. These
# requests completed together, and the editors then called the API gateway at three times its peak load. The gateway's tasks ran
# out of memory, and so did each replacement as soon as it was healthy. The fixes include load shedding and timeouts for assets.
#
# Assumed: all numbers below, at a much smaller scale. The lock in a telemetry library and the autoscaler are left out.
#
# The fetch stalls for 60 s, and 240 page loads wait for it. They then make 960 calls, or 80 per task, but a task has memory for
# only (1024 − 624) / 8 = 50. A task that restarts while the others are down receives 66 requests/s and serves 10/s, so it is killed
# in about a second. With a timeout of 5 s, only 20 page loads are released together.
#
#     foretell sweep scenarios/outages/canva-2024.yaml
# EXPECTED: fail
name: 'Canva 2024: collapsed requests released at once'
question: Does the API gateway survive when a stalled fetch of one JavaScript file completes?
duration: 150s
nodes:
  editor:
    model: service
    params: { operations: [ call cdn.get, parallel: [ call lb, call lb, call lb, call lb ] ] }
    calls: { cdn: { timeout: unlimited }, lb: { timeout: 20s } }
  cdn: { model: caching/http-proxy, params: { upstream: s3, collapse: true, timeout: unlimited, ttl: unlimited, start: cold } }
  s3: { model: caching/http-origin }
  lb: { model: traffic/load-balancer, params: { upstream: gateway, check: connect, timeout: 20s } }
  gateway:
    model: service
    count: 12
    resources: { limits: { memory: 1Gi } }
    runtime: { memory: { base: 624Mi, perRequest: 8Mi } }
    lifecycle: { start: "uniform(10s, 60s)" }
    params: { cores: 1, operations: [ "compute uniform(50ms, 150ms)" ] }
clients:
  users: { target: lb, arrivals: poisson(50/s), operations: { read: 100% }, timeout: 20s }
  page-loads: { target: editor, from: 20s, arrivals: poisson(4/s), operations: { read: 100% }, keys: uniform(1), timeout: 2min }
faults:
  - { at: 20s, for: 60s, hold: "split(cdn, s3)" }
expect:
  - availability(users) > 98%
sweep:
  design:
    as it was: {}
    load shedding: { nodes.gateway.params.threads: 10, nodes.gateway.params.queueLimit: 30 }
    a timeout for assets: { nodes.editor.calls.cdn.timeout: 5s }
