question: Do clients read their writes from any cache?
duration: 3s
nodes:
  web: { code: ./cache.ts, count: 3, env: { PEERS: "web-1,web-2,web-3" } }
  db: { model: replication/leader-follower, count: 1 }
clients:
  app:
    target: web
    driver: ./driver.ts
    count: 3
    arrivals: poisson(30/s)
    keys: uniform(2)
    balance: random
expect: [read-your-writes(app)]
