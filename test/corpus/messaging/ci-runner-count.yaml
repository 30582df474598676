# Command: size --vary nodes.runners.count=4..20
# Answer: 9
# Because: 2/s x 42 s = 84 slots: eight runners have 80 and fall behind, nine have 90 and jobs wait only seconds.
question: How many CI runners with ten slots finish every test job within five minutes?
nodes:
  jobs: { model: queue, params: { consumers: runners } }
  runners: { model: service, count: 6, params: { threads: 10, operations: [ "wait uniform(24s, 60s)" ] } }
clients:
  pushes: { target: jobs, arrivals: poisson(2/s) }
expect:
  - lag(jobs) < 5min
