regions: { eu: { zones: 3 }, us: { zones: 3, rtt: { eu: 80ms } } }
nodes:
  lb: { model: load-balancer, count: 2, placement: [ eu, us ], params: { upstream: api, prefer: region } }
  api:
    model: service
    count: 6
    placement: [ eu, us ]
    price: { node: $0.10/h }
    params: { cores: 2, operations: [ compute 5ms, call db ] }
    calls: { db: { balance: read-replicas, prefer: region } }
  db: { model: database, count: 4, placement: [ eu, us ], price: { node: $0.50/h }, params: { cores: 4, service: exponential(3ms) } }
clients:
  users:
    target: lb
    placement: { eu: 60%, us: 40% }
    prefer: region
    arrivals: poisson(500/s)
    operations: { read: 95%, write: 5% }
    keys: uniform(100k)
expect: [ p99(users) < 1s, cost < $5000/month ]
