# yaml-language-server: $schema=../foretell.schema.json
#
# 1,200 jobs run once a minute and take 1 s each, so on average they use 20 of the 32 worker threads. If all are due at second
# 0, the last one waits for 1,200 × 1 s / 32 = 37 s, and the workers are idle for the rest of the minute. If a hash of its name
# gives each job its own second, 20 jobs are due at a time and hardly any waits. Each job still runs once a minute.
#
#     foretell sweep scenarios/designs/job-scheduler.yaml
name: A job scheduler
question: Do jobs start within 5 s of their due time, or must the scheduler spread them over the minute?
nodes:
  locks: { model: coordination/locks }
  schedulers:
    model: service
    count: 2
    params:
      schedule: { tick: 1s }
      operations: { tick: [ if leader(locks): [ repeat 20: [ publish jobs ] ] ] }
  jobs: { model: messaging/queue, params: { consumers: workers, prefetch: 8 } }
  workers:
    model: service
    count: 4
    params: { threads: 8, operations: [ "wait lognormal(mean=1s, sd=0.5s)" ] }
    price: { node: $0.17/h }
network: { latency: 0.25ms }
expect:
  - p99(jobs.wait) < 5s
  - at-least-once(jobs)
  - at-most-once-per-period(schedulers.tick)
sweep:
  start times:
    spread over the minute: {}
    on the minute:
      nodes.schedulers.params.schedule.tick: 1min
      nodes.schedulers.params.operations.tick: [ if leader(locks): [ repeat 1200: [ publish jobs ] ] ]
