# yaml-language-server: $schema=../foretell.schema.json
#
# The load is constant, and ten workers would be fully used by it. The autoscaler wants one worker for every 20 waiting
# messages. While there are enough workers, the queue is empty, so it removes all but two. The queue then grows until new
# workers have started, and it asks for far too many: the size swings between 2 and 53. The arrival rate does not depend
# on the number of workers, so scaling on it is stable. A minimum that covers the usual load also ends the oscillation.
#
#     foretell run scenarios/scaling/queue-length.yaml
#     foretell sweep scenarios/scaling/queue-length.yaml
#
# EXPECTED: fail
name: Scaling on the length of a queue
question: Does the number of workers settle if it follows the length of their queue?
duration: 22min
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, prefetch: 1 } }
  workers:
    model: service
    count: 12
    lifecycle: { start: 40s }
    params: { threads: 1, operations: [ wait 500ms ] }
  hpa:
    model: scaling/autoscaler
    params: { like: kubernetes@1.34, group: workers, min: 2, max: 60, metric: queue(jobs), target: 20 per node }
clients:
  producers: { target: jobs, arrivals: constant(20/s), operations: { publish: 100% }, history: false }
expect:
  - lag(workers) < 10s
sweep:
  remedy:
    scale on the arrival rate: { nodes.hpa.params.metric: rate(producers), nodes.hpa.params.target: 1.7/s per node }
    none: {}
    at least 12 workers: { nodes.hpa.params.min: 12 }
