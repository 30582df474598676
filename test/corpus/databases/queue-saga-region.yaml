# Command: size --vary nodes.worker.params.threads=1..20
# Answer: 4
# Because: a saga takes 10 ms stock + 100 ms RTT + 50 ms ledger + ~8 ms disks = 168 ms; 20/s x 0.168 = 3.4 threads.
regions: { us: {}, eu: { rtt: { us: 100ms } } }
nodes:
  inbox: { model: queue, placement: us, params: { consumers: worker } }
  worker: { model: service, placement: us, params: { threads: 1, operations: [ call saga ] } }
  saga: { model: transactions/saga, placement: us, params: { steps: [stock, ledger], pivot: ledger } }
  stock: { model: transactions/stock, placement: us, params: { service: { do: 10ms, other: 1ms } } }
  ledger: { model: transactions/ledger, placement: eu, params: { service: { do: 50ms, other: 1ms } } }
clients:
  shop: { target: inbox, placement: us, arrivals: poisson(20/s), keys: uniform(1000) }
expect: [ p99(inbox.done) < 3s ]
