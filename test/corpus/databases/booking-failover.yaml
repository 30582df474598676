# Question: Does a booking API stay 99 % available over two minutes if its primary dies and failover takes 20 s?
# Because: 30 % of requests write and fail for 20 of 120 s: 5 % fail, so availability is about 95 %.
# Command: run
# Answer: FAIL
duration: 2min
nodes:
  api:
    model: service
    count: 2
    params:
      operations:
        browse: [ compute 2ms, call db.read ]
        book: [ compute 4ms, call db.write ]
    calls:
      db: { timeout: 500ms, balance: read-replicas }
  db: { model: postgres, count: 3, params: { cores: 2, service: { read: 2ms, write: 6ms }, failoverAfter: 20s } }
clients:
  guests: { target: api, arrivals: poisson(20/s), operations: { browse: 70%, book: 30% } }
faults:
  - { at: 40s, crash: primary(db) }
expect:
  - availability(guests) > 99%
