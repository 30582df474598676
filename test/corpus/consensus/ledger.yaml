# Command: run
# Answer: PASS
# Because: 12/s x 100 ms on 3 cores is 40 %, so a request takes about 110 ms and seldom waits; the p99 is near 200 ms.
name: Ledger
question: Does the ledger answer 99 % of requests within 600 ms?
regions: { eu: { zones: 3 } }
nodes:
  lb: { model: load-balancer, placement: { in: eu, regional: true }, price: { node: $20/month }, params: { upstream: api } }
  api:
    model: service
    count: 3
    placement: eu
    price: { node: $50/month }
    params:
      cores: 1
      operations:
        balance: [ compute 100ms, call store.read ]
        post: [ compute 100ms, call store.write ]
    calls:
      store: { timeout: 500ms, attempts: 3 }
  store: { model: raft, count: 3, placement: eu, price: { node: $100/month }, params: { heartbeat: 250ms, lease: 1s, electionTimeout: "uniform(1s, 2s)" } }
clients:
  tellers: { target: lb, placement: eu, arrivals: poisson(12/s), timeout: 3s, operations: { balance: 70%, post: 30% } }
expect:
  - p99(tellers) < 600ms
  - availability(tellers) > 99%
