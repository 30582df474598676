# Command: run
# Answer: FAIL
# Because: 60/s x 500 kB = 240 Mbps; four 100 Mbps nodes are 60 % busy. CPU is 0.6 cores in all, so the scaler shrinks to 2 nodes: 120 % of network-out. Remedy: min 4, or scale on the network.
nodes:
  lb: { model: load-balancer, params: { upstream: media } }
  media: { model: service, count: 4, bandwidth: 100Mbps, params: { cores: 2, operations: [ compute 10ms ] } }
  hpa: { model: autoscaler, params: { group: media, min: 2, max: 10, target: 60%, scaleDownWindow: 1min } }
clients:
  users: { target: lb, arrivals: poisson(60/s), responseSize: 500kB }
expect:
  - p99(users) < 1s
