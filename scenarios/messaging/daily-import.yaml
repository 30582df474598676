# yaml-language-server: $schema=../foretell.schema.json
#
# An import puts 3,000 jobs into the queue at once, and every mail waits behind them. Priorities help only if the
# prefetch is small, because a mail cannot overtake jobs that a worker has already prefetched. A separate queue for the
# import limits its share of each worker. jobs.done is the time from the publish of a mail to its acknowledgement.
#
#     foretell sweep scenarios/messaging/daily-import.yaml
name: A daily import starves all other jobs
question: How long do the mails of users wait while the import runs?
duration: 60s
nodes:
  jobs:
    model: messaging/queue
    params: { consumers: workers, prefetch: 1, priorities: [mail, import], measuredOperations: [mail] }
  bulk: { model: messaging/queue, params: { consumers: workers, prefetch: 1 } }
  workers: { model: service, count: 4, params: { threads: 1, operations: [compute exponential(30ms)] } }
network: { latency: 0.5ms }
clients:
  users: { target: jobs, arrivals: poisson(30/s), operations: { mail: 100% } }
  importer: { target: jobs, from: 10s, arrivals: constant(3000/s), maxOperations: 3000, operations: { import: 100% } }
expect:
  - max(jobs.done) < 1s
  - at-least-once(jobs)
sweep:
  design:
    priorities: {}
    first come, first served: { nodes.jobs.params.priorities: [] }
    priorities, prefetch 200: { nodes.jobs.params.prefetch: 200 }
    a queue of its own: { clients.importer.target: bulk }
