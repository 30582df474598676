# Command: run
# Answer: PASS
# Because: Load grows by 0.5 core a minute, the scaler lags 80 s and keeps 3 or more cores spare; the peak needs 13 of 20 nodes.
question: Does the autoscaler keep up with the morning ramp of a news site?
nodes:
  lb: { model: load-balancer, params: { upstream: web } }
  web:
    model: service
    count: 3
    lifecycle: { start: 45s }
    params: { cores: 2, operations: [ compute 10ms ] }
  scaler: { model: autoscaler, params: { group: web, min: 3, max: 20, target: 50% } }
clients:
  readers: { target: lb, arrivals: "ramp(250/s, 1250/s, over=20min)" }
expect:
  - p99(readers) < 200ms in every 1min
  - availability(readers) > 99.9%
