# Command: run
# Answer: PASS
# Because: 30 s x 20/s = 600 waiting, drained at 100/s; lag about 30 s; senders are unaffected
duration: 2min
nodes:
  api: { model: service, params: { operations: [ call db.write, publish hooks ] } }
  db: { model: postgres }
  hooks: { model: messaging/queue, params: { like: rabbitmq@3.10, consumers: sender } }
  sender: { model: service, count: 2, params: { threads: 5, operations: [ wait 100ms ] } }
clients:
  shops: { target: api, arrivals: poisson(20/s) }
faults:
  - { at: 30s, for: 30s, crash: sender }
expect:
  - backlog(hooks) < 850
  - lag(hooks) < 50s
  - availability(shops) > 99.5%
