# Command: run --no-advice
# Answer: FAIL
# Because: A request holds a thread for 310 ms, so 80 threads serve 258 of 300/s.
question: Are 4 Tomcat nodes with 20 threads enough for 300 checkouts/s when the payment provider takes 300 ms?
nodes:
  lb: { model: load-balancer, params: { upstream: checkout } }
  checkout:
    model: service
    count: 4
    params: { cores: 4, threads: 20, queueLimit: 50, operations: [ compute 8ms, call psp ] }
  psp: { model: service, params: { operations: [ wait exponential(300ms) ] } }
clients:
  shoppers: { target: lb, arrivals: poisson(300/s) }
expect:
  - availability(shoppers) > 99.5%
