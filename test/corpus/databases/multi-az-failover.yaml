# Command: run
# Answer: PASS
# Because: The synchronous standby has every write and takes over in 5 s: 5/180 lost, about 97 %.
question: With a synchronous standby, do we lose no writes and stay above 90 % when the primary dies?
duration: 3m
nodes:
  api:
    model: service
    count: 2
    params:
      operations:
        read: [ compute 2ms, call db ]
        write: [ compute 2ms, call db ]
  db: { model: database, count: 2, params: { replication: sync, failoverAfter: 5s, service: 4ms } }
clients:
  users: { target: api, arrivals: poisson(40/s), operations: { read: 70%, write: 30% } }
faults:
  - { at: 60s, crash: primary(db) }
expect:
  - availability(users) > 90%
  - max(db.lost-writes) <= 0
