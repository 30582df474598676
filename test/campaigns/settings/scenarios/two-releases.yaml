# Two groups to which a rollout could release the same version.
duration: 5s
nodes:
  it: { model: releases/rollout, params: { group: a, version: v2, at: 1s } }
  a: { model: service, versions: { v2: {} } }
  b: { model: service, versions: { v2: {} } }
clients:
  app: { target: a, arrivals: poisson(5/s) }
sweep:
  nodes.it.params.group: [ a, b ]
