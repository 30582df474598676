# Command: run --no-advice
# Answer: FAIL
# Because: 2/s is 172,800 a day; the quota of 100,000 is gone after 13.9 h, 58% availability.
nodes:
  quota: { model: gateway, params: { upstream: geo, limit: 100000, period: 24h, algorithm: fixed-window } }
  geo: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  app: { target: quota, arrivals: poisson(2/s) }
expect: [ availability(app) > 99% ]
