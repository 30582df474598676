name: A queue
question: Does a consumer get each message exactly once?
duration: 3s
nodes:
  orders: { model: messaging/queue, params: { consumers: billing, visibilityTimeout: 200ms } }
  billing: { model: service, count: 2, params: { operations: [ wait 20ms ] } }
clients:
  shop: { target: orders, arrivals: poisson(25/s), operations: { publish: 100% }, until: 2.5s }
expect:
  - at-most-once(orders)
