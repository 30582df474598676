# yaml-language-server: $schema=../foretell.schema.json
#
# A customer is allowed 100 requests per second, but sends 300. If each of ten gateway nodes allows 100, all requests
# get through. If each node allows 10, the total is right only while the requests are spread evenly over the nodes. A
# customer with only three connections then gets just 30 requests per second through.
#
#     foretell sweep scenarios/overload/ten-nodes.yaml
name: One limit on ten nodes
question: Can ten nodes keep a limit of 100 requests per second without a common store?
duration: 20s
warmUp: 2s
nodes:
  gateway: { model: traffic/gateway, count: 10, params: { upstream: api, limit: 100, period: 1s, divide: true } }
  counters: { model: traffic/limiter-store }
  api: { model: service }
network: { latency: 0.5ms }
clients:
  customer: { count: 3, target: gateway, balance: random, arrivals: poisson(300/s), operations: { read: 100% } }
expect:
  - throughput(customer) > 95/s
  - throughput(customer) < 105/s
report: [ throughput-by-variant ]
sweep:
  limit:
    10/s each, 10 nodes in use: {}
    10/s each, 3 nodes in use: { clients.customer.balance: pinned }
    100/s each, 10 nodes in use: { nodes.gateway.params.divide: false }
    common store, 3 nodes in use: { clients.customer.balance: pinned, nodes.gateway.params.limiterStore: counters }
