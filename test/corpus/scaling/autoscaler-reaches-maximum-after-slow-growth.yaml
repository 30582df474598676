# Command: run
# Answer: FAIL
# Because: At most 8 nodes of 1 core serve 40/s at 200 ms each. The load reaches 43/s (107.5 %) after 3 h and stays there, so the queue grows without bound.
question: Does the autoscaled renderer keep up with growth to 43/s?
nodes:
  lb: { model: load-balancer, params: { upstream: render } }
  render:
    model: service
    count: 3
    lifecycle: { start: 30s }
    params: { cores: 1, operations: [ compute 200ms ] }
  scaler: { model: autoscaler, params: { group: render, min: 3, max: 8, target: 60% } }
clients:
  users: { target: lb, arrivals: "ramp(5/s, 43/s, over=3h)" }
expect:
  - p99(users) < 5s
