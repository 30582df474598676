# Command: run --no-advice
# Answer: FAIL
# Because: admin calls ledger every 20 s (5 calls in 110 s, 0.045/s), web 20/s. ledger takes 50 ms, and 500 ms in 35-45 s.
#   One admin call of 5, and 9 % of web calls, take 500 ms: both p99 are 500 ms. No errors, no queue; threads 5 %, 50 % in the fault.
duration: 110s
nodes:
  web: { model: service, params: { operations: [ call ledger ] } }
  admin: { model: service, params: { operations: [ call ledger ] } }
  ledger: { model: service, params: { threads: 20, operations: [ wait 50ms ] } }
clients:
  users: { target: web, arrivals: constant(20/s) }
  auditor: { target: admin, arrivals: "every(20s, batch=1)" }
faults:
  - { at: 35s, for: 10s, slow: ledger, by: 10 }
expect:
  - p99(admin -> ledger) < 300ms
  - p99(web -> ledger) < 300ms
  - rate(admin -> ledger) < 0.1/s
  - attempts(admin -> ledger) < 1.1
  - error-rate(admin -> ledger) < 1%
