# Command: run
# Answer: PASS
# Because: Load grows from 0.5 to 2.5 cores over 10 minutes, 0.2 per minute; pods start in 30 s at a 50 % target.
question: Does autoscaling keep up with the morning ramp?
duration: 10m
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 2
    lifecycle: { start: 30s }
    params:
      cores: 1
      operations:
        get: [ compute 50ms ]
  hpa: { model: scaling/autoscaler, params: { group: api, min: 2, max: 10, target: 50% } }
clients:
  users: { target: lb, operations: { get: 100% }, arrivals: "profile(0s 10/s, 10m 50/s)" }
expect:
  - p99(users) < 500ms in every 1m
