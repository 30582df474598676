# yaml-language-server: $schema=../foretell.schema.json
#
# 240 servers with 4 cores get 100,000 requests per second of 4 ms each, so they are 42 % busy. One of three zones is twice as
# slow for half a minute, and its servers are then 83 % busy. Foretell simulates a cell with a few of the servers, checks it
# against short runs of the whole system, and reports the values of the whole system. The line `Runs` states the error of the cell.
#
#     foretell run scenarios/capacity/large-system.yaml
#     foretell size scenarios/capacity/large-system.yaml --vary nodes.api.count
name: A slow zone at 100,000 requests a second
question: Does the p99 stay below 80 ms while the servers of one zone are twice as slow?
regions: { us: { zones: 3 } }
network: { latency: 0.1ms, zoneLatency: 0.4ms }
nodes:
  lb: { model: load-balancer, placement: { in: us, regional: true }, params: { upstream: api } }
  api:
    model: service
    count: 240
    params: { cores: 4, operations: [ "compute lognormal(mean=4ms, sd=3ms)" ] }
clients:
  users: { target: lb, arrivals: poisson(100000/s), timeout: 1s }
faults:
  - { for: 30s, slow: "zone(us-a, api)", by: 2 }
expect:
  - p99(users) < 80ms
  - availability(users) > 99.9%
