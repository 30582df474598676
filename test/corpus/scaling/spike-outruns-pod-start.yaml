# Command: run --no-advice
# Answer: FAIL
# Because: Four nodes serve 800 of 2,000/s, and no new pod is ready for 65 s.
question: A push notification takes traffic from 400/s to 2,000/s at once. Does the autoscaler react in time if pods need 60 s to start?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 4
    lifecycle: { start: 60s }
    params: { cores: 2, threads: 50, queueLimit: 50, operations: [ compute exponential(10ms) ] }
  hpa: { model: autoscaler, params: { group: api, min: 4, max: 30, target: 60% } }
clients:
  users: { target: lb, arrivals: "spike(400/s, 2000/s, at=2min, for=5min)" }
expect:
  - availability(users) > 99% in every 30s
