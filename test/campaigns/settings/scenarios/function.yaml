# A function with two groups that could be its instances.
duration: 1s
nodes:
  it: { model: scaling/function, params: { upstream: a } }
  a: { model: service }
  b: { model: service, params: { operations: [ wait 100ms ] } }
clients:
  app: { target: it, arrivals: poisson(10/s) }
