# yaml-language-server: $schema=../foretell.schema.json
#
# A page needs nine prices, and each takes 40 to 60 ms. A pool of three workers fetches them in three rounds, or about 160 ms.
# Five workers need two rounds, and nine need one. The times are examples, and were not measured.
#
#     foretell sweep scenarios/services/worker-pool.yaml
name: A worker pool for parallel calls
question: How many of its nine calls must a request make at a time for a p99 below 150 ms?
duration: 30s
nodes:
  shop:
    model: service
    params:
      operations:
        - parallel(limit=5): &calls
            [ call prices, call prices, call prices, call prices, call prices,
              call prices, call prices, call prices, call prices ]
  prices: { model: service, params: { operations: "wait uniform(40ms, 60ms)" } }
clients:
  users: { target: shop, arrivals: poisson(30/s), operations: { read: 100% }, history: false }
expect:
  - p99(users) < 150ms
sweep:
  workers:
    five: {}
    three: { nodes.shop.params.operations: [ parallel(limit=3): *calls ] }
    nine: { nodes.shop.params.operations: [ parallel: *calls ] }
