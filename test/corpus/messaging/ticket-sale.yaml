# Command: run --no-advice
# Answer: PASS
# Because: (25 - 20)/s x 600 s = 3000 waiting, 150 s of lag; only ten minutes matter.
duration: 10min
continue: false
nodes:
  orders: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 4, params: { threads: 1, operations: [ wait 200ms ] } }
clients:
  fans: { target: orders, arrivals: poisson(25/s) }
expect: [ backlog(orders) < 4000, lag(orders) < 4min ]
