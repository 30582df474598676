# yaml-language-server: $schema=../foretell.schema.json
#
# Each fault specifies how often it happens in reality. It is simulated once per run, and the report multiplies its
# downtime by its frequency. The weekly database slowdown causes the most downtime. Few requests fail, but responses are
# late until the backlog has drained. A crashed API server causes almost no downtime, because clients retry on another
# server.
name: Minutes lost per year
question: Which fault costs the most minutes per year?
duration: 4min
warmUp: 5s
runs: 5
nodes:
  api: { model: service, count: 3, params: { threads: 8, operations: [ wait 50ms, call db ] }, calls: { db: { timeout: 5s } } }
  db: { model: service, params: { kind: store, cores: 2, operations: [ compute exponential(30ms) ] } }
clients:
  users: { target: api, attempts: 2, arrivals: poisson(30/s), operations: { get: 100% }, timeout: 10s }
faults:
  - { at: 10s, for: 30s, every: 30d, crash: api/1 }
  - { at: 60s, for: 45s, every: 180d, crash: db }
  - { at: 130s, for: 20s, every: 7d, slow: db, by: 3 }
expect:
  - p90(users) < 500ms outside faults
