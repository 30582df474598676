nodes:
  lb: { model: service/balancer }
  db: { model: consensus/raft }
  a:
    model: service/balancer
    params:
      operations:
        read:
          - compute 3
          - cal db
          - call bd.write
          - if faild: [ call db ]
          - if failed
          - compute: 3ms
          - first 3 of: [ call db, wait 1 sek ]
          - by chance: { 90%: [ call db ], 20%: [ call lb ] }
          - respond yes
          - repeat often: [ wait 1ms ]
          - { call db: , fail 1%: }
  b: { model: service/balancer, params: { operations: { first one: [ compute 1ms ], other: } } }
