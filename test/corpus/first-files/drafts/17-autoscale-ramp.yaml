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
    autoscale: { min: 2, max: 10, targetCpu: 50%, startup: 30s }
    params:
      cores: 1
      operations:
        get: [ compute 50ms ]
clients:
  users: { target: lb, arrivals: "ramp(10/s, 50/s, over=10m)" }
expect:
  - p99(users) < 500ms in every 1m
