# Command: run
# Answer: PASS
# Because: a quorum of 2 in 3 survives one crash, with a retry for the dead coordinator: 100 %
duration: 1min
nodes:
  api:
    model: service
    params: { operations: { send: [ call store.write ], inbox: [ call store.read ] } }
    calls: { store: { timeout: 300ms, attempts: 3 } }
  store: { model: replication/leaderless, count: 3, params: { replicas: 3, r: 2, w: 2 } }
clients:
  users: { target: api, arrivals: poisson(60/s) }
faults:
  - { at: 20s, crash: store/2 }
expect:
  - availability(users) > 99%
