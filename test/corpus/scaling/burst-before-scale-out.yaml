# Command: run --no-advice
# Answer: FAIL
# Because: Autoscaled nodes start too late for a burst: 2 nodes serve 20/s, 32/s arrive from 30s, and new nodes need about 15s + 60s, so 12/s pile up for 75s although the maximum of 10 would serve 100/s.
duration: 180s
nodes:
  lb: { model: traffic/load-balancer, count: 1, params: { upstream: api } }
  api:
    model: service
    count: 2
    params: { cores: 1, threads: 200, operations: [ compute 100ms ] }
    lifecycle: { start: 60s }
  scaler: { model: scaling/autoscaler, count: 1, params: { group: api, min: 2, max: 10, target: 50% } }
clients:
  users: { target: lb, arrivals: "profile(0s 8/s, 29.9s 8/s, 30s 32/s, 149.9s 32/s, 150s 8/s, 180s 8/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 60s, attempts: 1 }
expect:
  - p75(users) < 2s
