# Command: run
# Answer: PASS
# Because: The load rises from 1/s to 6/s for good, and up to 12 workers serve 12/s. Scaling 2 -> 4 -> 7 takes about 5 min and leaves about 900 jobs, so the lag peaks near 3 min, against 10 min.
question: Do the autoscaled workers absorb a lasting sixfold rise of load?
duration: 8min
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker:
    model: service
    count: 2
    lifecycle: { start: 2min }
    params: { cores: 1, operations: [ compute 1s ] }
  scaler: { model: autoscaler, params: { group: worker, min: 2, max: 12, target: 60% } }
clients:
  apps: { target: jobs, arrivals: "ramp(1/s, 6/s, over=10s, at=6min)" }
expect:
  - lag(jobs) < 10min
