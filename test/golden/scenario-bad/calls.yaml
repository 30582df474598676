nodes:
  a1: { model: service/balancer, calls: { c: { timeout: 1s }, b1: { timeout: 1s } } }
  b2: { model: service/balancer }
  db: { model: consensus/raft, calls: { bd: { timeout: 1s }, db: { balance: by-key, fallback: call(dbs), backoff: full-jiter(1ms), hedge: "after(1ms, 2, 3)" } } }
clients:
  a: { target: db, arrivals: poisson(1/s), breaker: failures }
