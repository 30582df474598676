# Command: run
# Answer: PASS
# Because: 200 independent users send 200 / 5.05 s = 40/s, which is half of 4 cores. If they began together, the last would wait 2.5 s.
nodes:
  crm: { model: service, params: { cores: 4, operations: [ compute 50ms ] } }
clients:
  agents: { target: crm, count: 200, arrivals: closed(think=5s) }
expect:
  - p99(agents) < 300ms
