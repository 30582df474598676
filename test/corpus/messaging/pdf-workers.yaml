# Command: size --vary nodes.renderer.count=4..16
# Answer: 9
# Because: 2/s x 4 s = 8 busy workers; with 9 the p95 wait is about 6 s; 8 is unstable.
question: How many one-at-a-time PDF workers keep the wait in the queue under 15 s?
duration: 30m
nodes:
  jobs: { model: messaging/queue, params: { consumers: renderer } }
  renderer:
    model: service
    count: 4
    params:
      cores: 1
      threads: 1
      operations:
        render: [ compute 4s ]
clients:
  billing: { target: jobs, arrivals: poisson(2/s) }
expect:
  - p95(jobs.wait) < 15s
