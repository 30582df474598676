# Command: size --vary nodes.fraud.count=1..12
# Answer: 4
# Because: 80/s x 43 ms = 3.4 consumers; 4 have three partitions each and are 86 % busy
duration: 2min
nodes:
  txns: { model: log, params: { partitions: 12 } }
  fraud: { model: consumer, params: { log: txns, operations: [ compute 32ms, call db.write ] } }
  db: { model: postgres, params: { service: 10ms } }
clients:
  cards: { target: txns, arrivals: poisson(80/s) }
expect:
  - lag(fraud) < 6s
