# Command: run --no-advice
# Answer: FAIL
# Corrected: the author expected PASS. The edge carries no call, and an expectation that checks nothing fails.
# Because: no clients, so all rates, utilisations and queues are 0, before and after the crash of the primary.
duration: 30s
nodes:
  api: { model: service, count: 2, params: { cores: 1, operations: [ compute 2ms, call db.write, publish jobs ] } }
  db: { model: postgres, count: 2, params: { cores: 2, failoverAfter: 5s } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ wait 100ms ] } }
faults:
  - { at: 10s, crash: primary(db) }
expect:
  - utilisation(db.cores) < 1%
  - request-rate(db) < 1/s
  - rate(api -> db) < 1/s
  - backlog(jobs) < 1
