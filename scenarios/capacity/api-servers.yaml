# yaml-language-server: $schema=../foretell.schema.json
#
# 500 requests per second with 18 ms of work each keep nine servers busy. How many servers are needed to serve 99 % of
# the requests within 100 ms? According to theory, the queue grows without bound with 9 servers. The p99 is 112 ms with
# 10 servers, and 89 ms with 11 servers, which are then 82 % busy (M/M/c: Erlang 1917; Kleinrock, Queueing Systems,
# volume 1, 1975, §3.5).
#
#     foretell size scenarios/capacity/api-servers.yaml --vary nodes.api.params.servers --slo "p99(users) < 100ms" --set "expect=[]"
#
# To chart the p99 for each combination of load and number of servers:
#
#     foretell sweep scenarios/capacity/api-servers.yaml --set 'clients.users.arrivals=poisson(300/s..800/s:6)' \
#       --set 'nodes.api.params.servers=6..18:13'
name: Servers for an API
question: How many servers keep the 99th percentile below 100 ms?
duration: 60s
warmUp: 5s
runs: 10
nodes:
  api: { model: queueing/station, params: { servers: 11, service: exponential(18ms) } }
network:
  latency: 0ms
clients:
  users: { target: api, arrivals: poisson(500/s), operations: { request: 100% }, history: false }
expect:
  - p99(users) < 100ms
  - p99(users) > 80ms
  - utilisation(api) < 84%
report: [ sizing, heat-map, latency-percentiles, latency-distribution, dashboard ]
