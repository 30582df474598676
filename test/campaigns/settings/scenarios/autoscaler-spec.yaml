# An autoscaler that is given as a HorizontalPodAutoscaler.
duration: 40s
nodes:
  it:
    model: scaling/autoscaler
    params:
      group: a
      spec: { maxReplicas: 5, metrics: [ { type: Pods, pods: { metric: { name: load }, target: { type: AverageValue, averageValue: 1 } } } ] }
      metricNames: { load: rate(a) }
  a: { model: service }
clients:
  app: { target: a, arrivals: poisson(4/s) }
sweep:
  nodes.it.params.metricNames: [ { load: rate(a) }, { load: concurrency(a) } ]
  nodes.it.params.spec:
    - { maxReplicas: 2, metrics: [ { type: Pods, pods: { metric: { name: load }, target: { type: AverageValue, averageValue: 1 } } } ] }
    - { maxReplicas: 5, metrics: [ { type: Pods, pods: { metric: { name: load }, target: { type: AverageValue, averageValue: 1 } } } ] }
