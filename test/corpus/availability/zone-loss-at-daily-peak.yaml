# Command: run
# Answer: FAIL
# Because: a zone is out 3 x 2h / 60d = 0.42% of the time. Two nodes serve 67/s, and the load is about 50 +- 40/s, so the excess averages 5.6/s = 11%. Unavailability 4.7e-4 against 1e-4.
duration: 1y
regions: { us: { zones: 4 } }
nodes:
  lb: { model: load-balancer, params: { upstream: api }, placement: [ us-d ] }
  api: { model: service, count: 3, placement: [ us-a, us-b, us-c ], params: { cores: 1, threads: 4, queueLimit: 20, operations: [ compute 30ms ] } }
clients:
  users: { target: lb, arrivals: "daily(50/s, peak=1.8, at=20:00)", timeout: 2s }
faults:
  - { outage: zone(us-a), mtbf: 60d, mttr: constant(2h) }
  - { outage: zone(us-b), mtbf: 60d, mttr: constant(2h) }
  - { outage: zone(us-c), mtbf: 60d, mttr: constant(2h) }
expect: [ availability(users) > 99.99% ]
