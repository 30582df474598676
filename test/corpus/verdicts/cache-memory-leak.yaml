# Command: run
# Answer: FAIL
# Because: Nearly every write adds a 10 kB entry that never expires: 5/s x 10 kB = 50 kB/s. The 824 Mi of headroom is gone in about 4.8 h, and again after each restart.
question: Does a session cache without expiry stay within 1 Gi?
nodes:
  sessions:
    model: caching/cache
    resources: { limits: { memory: 1Gi } }
    runtime: { memory: { base: 200Mi, perEntry: 10000 } }
    params: { capacity: unlimited }
clients:
  app: { target: sessions, arrivals: poisson(5/s), operations: { write: 100% }, keys: uniform(100M) }
expect:
  - restarts(sessions) < 1
