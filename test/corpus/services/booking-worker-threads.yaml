# Command: size --vary nodes.web.params.threads=2..32
# Answer: 8
# Because: 116/s x 250 ms = 29 busy threads on four nodes: 4 x 7 = 28 is too few, and 4 x 8 = 32 runs at 91 %.
question: How many worker threads does each node need if a booking blocks on a hotel API?
nodes:
  lb: { model: load-balancer, params: { upstream: web } }
  web: { model: service, count: 4, params: { cores: 2, threads: 4, operations: { book: [ compute 10ms, call hotels ] } } }
  hotels: { model: service, params: { operations: [ "wait uniform(140ms, 340ms)" ] } }
clients:
  guests: { target: lb, arrivals: poisson(116/s), timeout: 5s }
expect:
  - p99(guests) < 1500ms
