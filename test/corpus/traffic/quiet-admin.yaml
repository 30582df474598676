# Command: run --no-advice
# Answer: PASS
# Because: 1/min is 1440 of a 5000 daily quota; 20 ms, no queueing, nothing fails.
duration: 30s
nodes:
  quota: { model: gateway, params: { upstream: api, limit: 5000, period: 24h, algorithm: fixed-window } }
  api: { model: service, params: { cores: 2, operations: [ compute 20ms ] } }
clients:
  staff: { target: quota, arrivals: poisson(1/min) }
expect: [ p99(staff) < 300ms, availability(staff) > 99.9% ]
