# A queue whose backlog reaches 60 messages before any worker exists.
duration: 40s
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, count: 0 }
  it:
    model: scaling/autoscaler
    params: { like: keda@2.15, group: worker, max: 2, metric: backlog(jobs), target: 50 per node, activation: 1000 }
clients:
  app: { target: jobs, arrivals: constant(2/s), operations: { publish: 100% }, history: false }
