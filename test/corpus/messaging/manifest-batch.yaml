# Command: size --vary nodes.printer.count=1..12
# Answer: 5
# Because: 600 labels x 0.5 s / (2 threads x n) = 150/n s: 37.5 s at 4, 30 s at 5.
nodes:
  labels: { model: queue, params: { consumers: printer } }
  printer: { model: service, count: 2, params: { threads: 2, operations: [wait 500ms] } }
clients:
  manifest: { target: labels, arrivals: "every(2min, batch=600)" }
expect: [ lag(labels) < 34s ]
