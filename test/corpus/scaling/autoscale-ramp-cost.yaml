# Command: run
# Answer: PASS
# Because: ramp from 0.8 to 2.8 cores in 5 min, target 50%, start 15 s: peak about 65%. Ends at 6 nodes, at most 0.60 an hour, 438 a month.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, price: { node: $0.10/h }, lifecycle: { start: 15s }, params: { cores: 1, operations: [compute 40ms] } }
  hpa: { model: autoscaler, params: { group: api, min: 2, max: 12, target: 50% } }
clients:
  drivers: { target: lb, arrivals: "ramp(20/s, 70/s, over=5min)" }
expect: [ p99(drivers) < 500ms in every 30s, cost(api) < $600/month ]
