# yaml-language-server: $schema=../foretell.schema.json
#
# A page needs the catalogue, the cart and the stock. Any call to an application process fails with a probability of 0.2 %. The
# monolith needs one such call per page, so its availability is 99.8 %. The microservices need four, so theirs is 99.2 %. A
# service mesh retries the three inner calls, but its proxies add 1 ms to each of the 7 round trips.
#
# A core costs $29 a month. The monolith has 6 cores. The four microservices have 12 in total, including a spare node each. With
# functions, each of the 526 million pages per month needs 4 invocations at $0.20 per million. That is $420 a month, plus the
# charge for execution time.
#
#     foretell sweep scenarios/designs/shop.yaml
name: One shop in four architectures
question: What do microservices, a service mesh and functions change in latency, availability and cost?
runs: 4
nodes:
  shop:
    model: service
    count: 3
    params: { cores: 2, operations: [ compute 2ms, repeat 3: [ compute exponential(3ms), call db ] ] }
    price: &server { core: $0.04/h }
  db: { model: database, params: { cores: 4, service: exponential(2ms) }, price: { node: $250/month } }
network: { latency: 0.25ms }
clients:
  users: { target: shop, arrivals: poisson(200/s), operations: { read: 100% }, keys: uniform(10k) }
faults:
  - { at: 0s, fail: shop, share: 0.2% }
expect:
  - p99(users) < 100ms
  - availability(users) > 99.5%
  - cost < $800/month
sweep:
  architecture:
    monolith: {}
    microservices: # Each remote call costs both sides 0.5 ms for serialisation.
      nodes.shop.params: &front { cores: 1, operations: [ compute 3.5ms, call catalogue, call cart, call stock ] }
      nodes.catalogue: &service { model: service, count: 3, price: *server,
        params: &part { cores: 1, operations: [ compute exponential(3.5ms), call db ] } }
      nodes.cart: *service
      nodes.stock: *service
      faults.0.fail: [ shop, catalogue, cart, stock ]
    service mesh: # Each node also pays for a proxy with a quarter of a core.
      nodes.shop.params: *front
      nodes.shop.price: &proxied { core: $0.04/h, node: $0.01/h }
      nodes.shop.calls: { catalogue: &retry { attempts: 3 }, cart: *retry, stock: *retry }
      nodes.catalogue: &meshed { model: service, count: 3, params: *part, price: *proxied }
      nodes.cart: *meshed
      nodes.stock: *meshed
      network.latency: 0.75ms
      faults.0.fail: [ shop, catalogue, cart, stock ]
    functions: # The first function is also billed while it waits for the others.
      nodes.shop: { model: scaling/function, params: { upstream: shop-fn } }
      nodes.catalogue: { model: scaling/function, params: { upstream: catalogue-fn } }
      nodes.cart: { model: scaling/function, params: { upstream: cart-fn } }
      nodes.stock: { model: scaling/function, params: { upstream: stock-fn } }
      nodes.shop-fn: &function
        model: service
        count: 8
        lifecycle: { start: 300ms }
        params: *part
        price: { request: $0.20/million, execution: $0.0000167/s }
      nodes.shop-fn.params: *front
      nodes.catalogue-fn: *function
      nodes.cart-fn: *function
      nodes.stock-fn: *function
      faults.0.fail: [ shop, catalogue, cart, stock ]
