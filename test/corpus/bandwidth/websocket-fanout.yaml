# Command: run
# Answer: FAIL
# Because: 100 sessions x 50kB x 8 = 40Mbit each second; two 50Mbps gateways are 40% used
question: Does a broadcast each second keep the gateways' links below 30 %?
nodes:
  gateways: { model: service, count: 2, bandwidth: 50Mbps, params: { operations: [ compute 0.1ms ] } }
  redis: { model: redis }
  ticker: { model: service, requestSize: 50kB, params: { schedule: { tick: 1s }, operations: { tick: [ push users via redis ] } } }
clients:
  users: { target: gateways, sessions: 100 }
expect:
  - utilisation(gateways.network-out) < 30%
