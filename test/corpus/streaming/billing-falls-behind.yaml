# Command: run
# Answer: FAIL
# Because: billing needs 200/s x 22ms = 4.4 consumers and has 4, so its lag grows
name: Order pipeline
question: Do billing and mail keep up with 200 orders per second?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 3ms, publish orders, publish emails ] } }
  orders: { model: log, count: 3, params: { partitions: 8 } }
  billing: { model: consumer, count: 4, params: { log: orders, operations: [ compute 15ms, call db.write ] } }
  db: { model: postgres, count: 2, params: { cores: 4, service: 5ms, replication: async } }
  emails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 8, operations: [ wait exponential(100ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(200/s), keys: uniform(1M) }
expect:
  - p99(users) < 100ms
  - lag(billing) < 5s
  - lag(emails) < 10s
