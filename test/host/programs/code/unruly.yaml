# A program that uses everything that could depend on the machine or on the version of Node.
duration: 4s
nodes:
  web: { code: ./unruly.mjs, count: 3, env: { STORE: "http://db" } }
  db: { model: replication/leader-follower, count: 1 }
network: { latency: "uniform(1ms, 5ms)", loss: 1% }
clients:
  app: { target: web, driver: ./unruly.mjs, arrivals: poisson(30/s), operations: { read: 100% } }
faults:
  - { at: 500ms, for: 300ms, crash: web/1 }
  - { at: 1s, for: 1s, reset: web, share: 10% }
