# Command: run
# Answer: PASS
# Because: 900/s x 4 ms on 8 cores is 45 %, and 90 % once queries take twice as long. M/M/8 at 90 % has a p99 of about 60 ms, against 250 ms.
question: Does the database meet its SLO if queries become twice as slow for good?
duration: 2min
nodes:
  db: { model: database, params: { cores: 8, service: exponential(4ms) } }
clients:
  app: { target: db, arrivals: poisson(900/s), operations: { read: 100% } }
faults:
  - { at: 110s, slow: db, by: 2 }
expect:
  - p99(app) < 250ms
  - availability(app) > 99.9%
