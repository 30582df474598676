# yaml-language-server: $schema=../foretell.schema.json
#
# One server is at 50 % load. If requests arrive singly, the mean wait is 10 ms. If the same requests arrive ten at a
# time, it is 100 ms, because most of them wait for the others of their batch (Kleinrock, Queueing Systems, volume 1,
# 1975, §4.5).
#
#     foretell sweep scenarios/queueing/bulk-arrivals.yaml
name: Requests that arrive in batches
question: How much longer do requests wait if they arrive ten at a time?
duration: 200s
warmUp: 10s
runs: 10
nodes:
  jobs: { model: queueing/source, params: { upstream: server, interarrival: exponential(200ms), batch: 10 } }
  server: { model: queueing/station, params: { servers: 1, service: exponential(10ms), reply: false } }
network:
  latency: 0ms
sweep:
  arrivals:
    singly: { nodes.jobs.params.interarrival: exponential(20ms), nodes.jobs.params.batch: 1 }
    ten at a time: {}
