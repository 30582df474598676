# Question: 120 invoices arrive at once every minute and each takes 2 s to render. How many two-thread workers finish every invoice within 27 s?
# Because: 4 workers need 120/8 x 2 s = 30 s; 5 need 120/10 x 2 s = 24 s.
# Command: size --vary nodes.renderer.count=1..10
# Answer: 5
duration: 5min
nodes:
  invoices: { model: queue, params: { consumers: renderer } }
  renderer: { model: service, count: 2, params: { threads: 2, operations: [ wait 2s ] } }
clients:
  billing: { target: invoices, arrivals: "every(1min, batch=120)" }
expect:
  - lag(invoices) < 27s
