# Command: run
# Answer: FAIL
# Because: three gateways each allow 20/s, so the bot gets 60/s. 70/s x 0.305 s = 21 erlangs on 18 slots: about 20 % of users throttled by the function. Remedy: divide: true (9 erlangs) or more concurrency.
nodes:
  edge: { model: gateway, count: 3, params: { upstream: fn, limit: 20, limitPer: tenant } }
  fn: { model: scaling/function, params: { upstream: inst, maxConcurrency: 18 } }
  inst: { model: service, count: 0, lifecycle: { start: 300ms }, params: { operations: [ wait 300ms, call db.read ] } }
  db: { model: postgres, params: { cores: 2, service: 5ms } }
clients:
  users: { target: edge, arrivals: poisson(10/s) }
  bot: { target: edge, arrivals: poisson(150/s) }
expect:
  - availability(users) > 98%
