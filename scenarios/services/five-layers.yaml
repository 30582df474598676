# yaml-language-server: $schema=../foretell.schema.json
#
# Retries multiply across layers, so one user request can cause 3 × 3 × 3 × 3 × 3 = 243 database requests. Normally, ten
# requests per second keep the database 0.3 % busy. While its disk is failing, it gets 2,430 requests per second and is
# about 80 % busy, yet hardly any more user requests succeed. With retries in only one layer, the database gets three
# times the normal load. With a retry budget in each layer, it gets a short burst, and then less than twice the normal
# load.
#
#     foretell sweep scenarios/services/five-layers.yaml
#
# EXPECTED: fail
name: Retries in five layers
question: How many requests reach a failing database if each of five layers makes three attempts?
duration: 20s
nodes:
  gateway: { model: service, params: { operations: [ call web.get ] }, calls: { web: { attempts: 3 } } }
  web: { model: service, params: { operations: [ call orders.get ] }, calls: { orders: { attempts: 3 } } }
  orders: { model: service, params: { operations: [ call stock.get ] }, calls: { stock: { attempts: 3 } } }
  stock: { model: service, params: { operations: [ call db.get ] }, calls: { db: { attempts: 3 } } }
  db:
    model: service
    params:
      cores: 3
      operations:
        get: [ compute exponential(1ms), call disk.get ]
  disk: { model: service, params: { operations: [ wait 0.1ms ] } }
network: { latency: 0.1ms }
clients:
  users: { target: gateway, arrivals: constant(10/s), operations: { get: 100% }, attempts: 3 }
faults:
  - { at: 5s, for: 5s, fail: disk }
expect:
  - utilisation(db.cores) < 1%
sweep:
  retries:
    only next to the database:
      clients.users.attempts: 1
      nodes.gateway.calls.web.attempts: 1
      nodes.web.calls.orders.attempts: 1
      nodes.orders.calls.stock.attempts: 1
    in every layer: {}
    in every layer, with budgets:
      clients.users.budget: share(10%)
      nodes.gateway.calls.web.budget: share(10%)
      nodes.web.calls.orders.budget: share(10%)
      nodes.orders.calls.stock.budget: share(10%)
      nodes.stock.calls.db.budget: share(10%)
