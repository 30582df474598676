# Command: run --no-advice
# Answer: PASS
# Because: 50/s, 80 % hits: db 10/s x 10ms / 2 = 5 %. Cache down 10-30 s: db 50/s, 25 %; db 3 times slower 20-40 s: 75 % until 30 s,
#   then 15 %. Overall db 23.3/s, 21.7 %; during faults 36.7/s, 38 %. No user errors, no queue. Worst latency 20+30+20 = 71 ms.
# Edited: request-rate does not take "during faults"; now < 55/s in every 10s (expected 50/s).
duration: 60s
nodes:
  api:
    model: service
    params: { operations: { view: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } }
    calls: { cache: { timeout: 20ms, fallback: value(null) } }
  cache: { model: redis, params: { hitRatio: 80% } }
  db: { model: postgres, count: 1, params: { cores: 2, service: 10ms } }
clients:
  users: { target: api, arrivals: constant(50/s) }
faults:
  - { at: 10s, for: 20s, partition: isolate(cache) }
  - { at: 20s, for: 20s, slow: db, by: 3 }
expect:
  - p99(users) < 100ms
  - utilisation(db.cores) < 85% in every 10s
  - request-rate(db) < 55/s in every 10s
  - hit-ratio(cache) > 70%
