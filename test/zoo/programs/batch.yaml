question: Is every acknowledged addition counted?
duration: 2s
nodes:
  web: { code: ./batch.ts }
  db: { model: consensus/raft, count: 3 }
clients:
  app:
    target: web
    driver: ./driver.ts
    arrivals: poisson(50/s)
    keys: uniform(1)
    operations: { read: 50%, add: 50% }
    object: counter
expect: [counter(app)]
