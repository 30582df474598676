# Command: run
# Answer: PASS
# Because: 6/s x 250 ms keeps three renderers 50 % busy.
name: Invoice rendering
question: Is every invoice rendered within 2 seconds?
nodes:
  api: { model: service, count: 2, params: { cores: 1, operations: { submit: [ compute 10ms, publish jobs ] } } }
  jobs: { model: queue, params: { consumers: renderer } }
  renderer: { model: service, count: 3, params: { cores: 1, threads: 1, operations: [ compute constant(250ms) ] } }
clients:
  shops: { target: api, arrivals: poisson(6/s), timeout: 1s }
expect:
  - p99(shops) < 300ms
  - availability(shops) > 99%
  - lag(jobs) < 2s
