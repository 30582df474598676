# Command: run
# Answer: FAIL
# Because: Four attempts at 1,500/s are 6,000/s, and the inventory serves 2,400/s, so it never recovers.
question: Does the API recover after inventory is slow for 10s?
nodes:
  api: { model: service, count: 4, params: { cores: 4, operations: [ compute 1ms, call inventory ] }, calls: { inventory: { timeout: 200ms, attempts: 4, backoff: constant(10ms) } } }
  inventory: { model: service, count: 3, params: { cores: 4, operations: [ compute exponential(5ms) ] } }
clients:
  users: { target: api, arrivals: poisson(1500/s), timeout: 2s }
faults:
  - { at: 20s, for: 10s, slow: inventory, by: 3 }
expect:
  - availability(users) > 99% outside faults
