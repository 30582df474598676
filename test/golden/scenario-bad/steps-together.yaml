nodes:
  front: { model: service/balancer, params: { operations: [ call a.pay ] } }
  a: { model: service/balancer, params: { operations: { pay: [ compute 1ms, parallel: [ call b.charge, wait 1ms ] ] } } }
  b:
    model: service/balancer
    params:
      operations:
        charge: [ if failed: [ wait 1ms ], call a.pay, if failed: [ fail ] ]
        refund: [ repeat 3: [ if missing: [ wait 1ms ], call c.x ], parallel: [ [ if no: [ wait 1ms ] ] ] ]
  c: { model: service/balancer, params: { operations: [ by chance: { 100%: [ call c ] } ] } }
  d: { model: service/balancer, params: { operations: [ call b ] } }
clients: { app: { target: d, arrivals: poisson(10/s), operations: { order: 100% } } }
