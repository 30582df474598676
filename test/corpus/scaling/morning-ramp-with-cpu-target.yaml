# Command: run
# Answer: PASS
# Because: Scaling takes about 65 s, in which the utilisation reaches 72 %.
question: Traffic climbs from 500/s to 3,000/s over 20 minutes each morning. Does CPU autoscaling keep the p99 below 150 ms?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 3
    lifecycle: { start: 30s }
    params: { cores: 4, operations: [ compute exponential(10ms) ] }
  hpa: { model: autoscaler, params: { group: api, min: 3, max: 20, target: 55% } }
clients:
  users: { target: lb, arrivals: "ramp(500/s, 3000/s, over=20min)" }
expect:
  - p99(users) < 150ms in every 1min
  - availability(users) > 99.9%
