# yaml-language-server: $schema=../foretell.schema.json
#
# A leader that stops gracefully hands over first. A killed leader is replaced after an election timeout, and the writes that
# followers pass to it meanwhile get no response, so their clients retry only after their own timeout.
name: The etcd leader restarts
question: Do clients notice a restart of the etcd leader?
duration: 20s
warmUp: 4s
nodes:
  db: { model: consensus/raft, count: 3, params: { like: etcd } }
clients:
  app: { target: db, arrivals: poisson(50/s), operations: { write: 100% }, balance: round-robin, timeout: 2s, attempts: 5 }
faults:
  - { at: 8s, for: 5s, crash: leader(db), graceful: true }
expect:
  - p99(app) < 500ms
sweep:
  variant:
    kill: { faults: [ { at: 8s, for: 5s, crash: leader(db) } ] }
    graceful stop: {}
