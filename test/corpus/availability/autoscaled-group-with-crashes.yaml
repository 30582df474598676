# Command: run
# Answer: PASS
# Because: a crash loses its node's share for about 1.2s every 2d: unavailability 7e-6 against 1e-4. At a target of 40%, the survivors have room.
# Corrected: I assumed 5s of health checks (2.9e-5); a timed crash shows that this group loses its share for only about 1.2s.
duration: 30d
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 3, lifecycle: { start: 30s }, params: { cores: 1, operations: [ compute constant(50ms) ] } }
  scaler: { model: autoscaler, params: { group: api, min: 3, max: 10, target: 40% } }
clients:
  users: { target: lb, arrivals: "daily(30/s, peak=1.8, at=20:00)", timeout: 2s }
faults: [ { crash: api, mtbf: 2d, mttr: 5min } ]
expect: [ availability(users) > 99.99% ]
