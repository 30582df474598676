# Command: run
# Answer: FAIL
# Because: 3000/s x 10 ms = 30 cores hit 8, and new nodes need over 60 s: at least 130,000 of 400,000 requests fail.
question: Can CPU autoscaling absorb the opening of a ticket sale without warming up first?
duration: 5min
continue: false
nodes:
  lb: { model: load-balancer, params: { upstream: web } }
  web:
    model: service
    count: 4
    lifecycle: { start: 60s }
    params: { cores: 2, threads: 50, queueLimit: 100, operations: [ compute 10ms ] }
  scaler: { model: autoscaler, params: { group: web, min: 4, max: 40, target: 60% } }
clients:
  fans: { target: lb, arrivals: "spike(200/s, 3000/s, at=1min, for=2min)", timeout: 3s }
expect:
  - availability(fans) > 99%
