# An autoscaler under a load that rises.
duration: 20s
nodes:
  it: { model: scaling/autoscaler, params: { group: a, min: 1, max: 5, target: 50%, decisionInterval: 1s, window: 1s, delay: 0s } }
  a: { model: service, params: { cores: 1, operations: [ compute 150ms, call b ] } }
  b: { model: service, params: { cores: 1, operations: [ compute 10ms ] } }
clients:
  app: { target: a, arrivals: "profile(0s 1/s, 5s 1/s, 8s 10/s)", timeout: 1s }
sweep:
  variant:
    target:
      nodes.it.params.metric: rate(a)
      nodes.it.params.target: 2/s
      nodes.it.params.scaleUpWindow: 1s
    cpu:
      nodes.it.params.target: 30%
      nodes.a.resources.requests.cpu: 100m
    steps:
      nodes.it.params.target: null
      nodes.it.params.adjustments: [ { above: 20%, add: 1 } ]
      nodes.it.params.cooldown: 2s
    low:
      nodes.it.params.target: 10%
  nodes.it.params.metric: [ cpu(a), cpu(b) ]
  nodes.it.params.target: [ 10%, 90% ]
