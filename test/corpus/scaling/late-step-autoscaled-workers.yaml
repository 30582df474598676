# Command: run
# Answer: PASS
# Because: The load steps from 2/s to 10/s, which needs 5 of at most 12 one-core workers; two workers do 4/s. Even if three rounds of scaling take 90 s each, the backlog stays below 6/s x 270 s = 1,620, against 2,500.
question: Do autoscaled workers absorb a lasting fivefold step near the end of the period?
duration: 20min
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, lifecycle: { start: 60s }, params: { cores: 1, threads: 1, operations: [ compute 500ms ] } }
  scaler: { model: autoscaler, params: { group: worker, min: 2, max: 12, target: 60% } }
clients:
  app: { target: jobs, arrivals: "ramp(2/s, 10/s, over=1s, at=19min)" }
expect:
  - backlog(jobs) < 2500
