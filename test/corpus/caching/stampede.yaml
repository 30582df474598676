# Command: run --no-advice
# Answer: FAIL
# Because: Cache stampede: when the single key expires, every read fetches it: 100/s x 300ms = 30 identical queries against 10 db connections, so about 20 fail per expiry, of about 550 reads (3.6%).
duration: 40s
nodes:
  cache: { model: caching/cache, count: 1, params: { upstream: db, capacity: 1000, ttl: 5s, stampede: none, threads: 4 } }
  db: { model: database, count: 1, params: { cores: 16, service: 300ms, maxConnections: 10, queueLimit: 0 } }
clients:
  users: { target: cache, arrivals: "poisson(100/s)", operations: { read: 100% }, keys: "uniform(1)", timeout: 2s, attempts: 1 }
expect:
  - availability(users) > 99.5%
