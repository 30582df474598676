question: Is a service with a timeout linearizable?
duration: 5s
nodes:
  web: { code: ./register.ts, count: 2, env: { TIMEOUT_MS: "500" } }
  db: { model: consensus/raft, count: 3 }
clients:
  app:
    target: web
    driver: ./driver.ts
    count: 4
    arrivals: poisson(20/s)
    keys: uniform(3)
expect: [linearizable(app)]
