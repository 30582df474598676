# Command: run
# Answer: PASS
# Because: 200/(5 + 0.055) = 39.6/s; 50 % of 4 cores; mean about 53 ms
duration: 3min
nodes:
  crm: { model: service, params: { cores: 4, operations: [ compute 50ms ] } }
clients:
  agents: { target: crm, count: 200, arrivals: closed(think=5s) }
expect:
  - throughput(agents) > 35/s
  - mean(agents) < 100ms
