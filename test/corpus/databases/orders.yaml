# Command: run
# Answer: PASS
# Because: 30/s x 30 ms keeps three cores 30 % busy, so the p99 is near 200 ms.
name: Order service
question: Can the order service take the planned load, and what happens when a part fails?
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api, check: connect, attempts: 2 } }
  api:
    model: service
    count: 3
    price: { node: $70/month }
    params:
      cores: 1
      operations:
        view: [ compute exponential(30ms), call db.read, call advice ]
        order: [ compute exponential(30ms), call db.write ]
    calls:
      db: { timeout: 1s }
      advice: { timeout: 100ms, fallback: value(null) }
  advice: { model: service, params: { operations: [ wait 20ms ] } }
  db: { model: database, count: 2, price: { node: $200/month }, params: { cores: 2, service: exponential(5ms), replication: async, failoverAfter: 20s } }
clients:
  users: { target: lb, arrivals: poisson(30/s), operations: { view: 80%, order: 20% }, timeout: 3s }
expect:
  - p99(users) < 600ms
  - availability(users) > 99%
