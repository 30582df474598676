# Command: run
# Answer: FAIL
# Because: All 50 keys are cached within seconds, and expire after 30 min. The database is gone for good from minute 2, so every read fails from minute 31 on.
question: Can the settings cache keep serving if its database is lost?
nodes:
  cache:
    model: caching/cache
    params: { upstream: db, capacity: 1000, ttl: 30min, start: cold }
  db: { model: database, params: { cores: 4, service: 2ms } }
clients:
  apps: { target: cache, arrivals: poisson(50/s), operations: { read: 100% }, keys: uniform(50) }
faults:
  - { at: 2min, crash: db, pinned: true }
expect:
  - availability(apps) > 99%
