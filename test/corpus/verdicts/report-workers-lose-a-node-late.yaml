# Command: run
# Answer: FAIL
# Because: 0.47/s x 20 s needs 9.4 workers: 94 % of 10, but 104 % of the 9 that remain. The backlog then grows by 72 an hour for ever, and passes 500 after 7 h.
question: Does the report backlog stay below 500 if one worker is lost for good?
duration: 30min
nodes:
  reports: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 10, params: { threads: 1, operations: [ wait exponential(20s) ] } }
clients:
  users: { target: reports, arrivals: poisson(0.47/s) }
faults:
  - { at: 27min, crash: worker/3 }
expect:
  - backlog(reports) < 500
