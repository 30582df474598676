# An autoscaler that adds nodes in steps.
duration: 10s
nodes:
  it: { model: scaling/autoscaler, params: { group: a, max: 9, adjustments: [ { above: 20%, add: 1 } ], decisionInterval: 1s, window: 1s, delay: 0s } }
  a: { model: service, params: { cores: 1, operations: [ compute 100ms ] } }
clients:
  app: { target: a, arrivals: poisson(5/s) }
sweep:
  nodes.it.params.adjustments: [ [ { above: 20%, add: 1 } ], [ { above: 20%, add: 3 } ] ]
