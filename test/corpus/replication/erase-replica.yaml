# Command: run
# Answer: FAIL
# Because: A replica cut off for 12s keeps deleted records for about 12s, above 5s.
duration: 40s
operations: { delete: write }
nodes:
  db: { model: database, count: 3, params: { replication: async } }
clients:
  users: { target: db, arrivals: poisson(20/s), keys: uniform(100), operations: { write: 70%, delete: 30% } }
faults:
  - { at: 10s, for: 12s, partition: isolate(db/3) }
expect:
  - erasure(users) < 5s
