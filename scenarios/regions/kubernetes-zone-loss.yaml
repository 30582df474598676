# yaml-language-server: $schema=../foretell.schema.json
#
# The pods of a lost zone stay in the endpoints for almost a minute, and are replaced five minutes after that.
# The client uses all pods in turn. By default it would stay with one pod, which is in another zone in two runs of three.
name: kubernetes-zone-loss
question: How long does Kubernetes take to replace the pods of a lost zone?
duration: 8min
regions: { us: { zones: 3 } }
nodes:
  pool: { model: scaling/machine, count: 6 }
  controller: { model: scaling/node-controller, params: { like: kubernetes@1.34, machines: pool } }
  api:
    model: service
    count: 6
    lifecycle: { machines: pool, start: 10s }
    params: { cores: 1, operations: [compute 10ms] }
clients:
  users: { target: api, arrivals: poisson(10/s), timeout: 1s }
faults:
  - { at: 1min, outage: zone(us-a) }
expect:
  - availability(users) > 60% in every 1min
