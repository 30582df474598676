# yaml-language-server: $schema=../foretell.schema.json
#
# Interactive users and batch jobs share one server, and users have priority. Users take 30 % of it, batch jobs 60 %.
# Cobham, Operations Research 2 (1954): users wait 9 ms / (1 - 0.3) = 12.9 ms, batch jobs 9 ms / ((1 - 0.3) (1 - 0.9)) =
# 129 ms; with FIFO both would wait 90 ms. The mean over all is 90 ms in both cases.
#
# At 70 or more batch jobs per second, the server is overloaded and batch jobs starve. Users still wait only briefly,
# because no waiting batch job is served before them: their mean wait is load * 10 ms / (1 - 0.3) <= 14.3 ms. These
# points of the sweep fail, because the backlog keeps growing.
#
#     foretell sweep scenarios/queueing/priority.yaml
#     foretell compare scenarios/queueing/priority.yaml --set nodes.server.params.discipline=fifo
name: Priority and starvation
question: How much do users gain from priority over batch jobs, and what does it cost the batch jobs?
duration: 500s
warmUp: 20s
runs: 10
nodes:
  server: { model: queueing/station, params: { discipline: priority, priorities: [ person ], service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  batch: { target: server, arrivals: poisson(60/s), operations: { job: 100% }, timeout: 100s, history: false }
  people: { target: server, arrivals: poisson(30/s), operations: { person: 100% }, history: false }
sweep:
  clients.batch.arrivals: poisson(10/s..80/s:8)
# These bounds hold for any number of batch jobs.
expect:
  - mean(server.wait.person) < 16ms
  - p99(people) < 110ms
report: [ latency-against-load, latency-percentiles, dashboard ]
