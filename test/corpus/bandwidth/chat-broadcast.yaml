# Command: run
# Answer: FAIL
# Because: 5/s broadcast x 1000 sessions x 3kB = 120Mbps over 2 x 100Mbps = 60%
# Corrected: the first version left out keys, with which each push reaches one session.
nodes:
  gw: { model: service, count: 2, bandwidth: 100Mbps, params: { operations: { connect: [ compute 0.2ms ], send: [ push users via redis ] } } }
  redis: { model: redis, bandwidth: 10Mbps }
clients:
  users: { target: gw, sessions: 1000, keys: uniform(1), arrivals: poisson(5/s), operations: { send: 100% }, requestSize: { send: 3kB }, responseSize: { push: 3kB } }
expect:
  - utilisation(gw.network-out) < 50%
  - utilisation(redis.network-out) < 5%
