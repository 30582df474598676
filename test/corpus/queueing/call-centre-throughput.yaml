# Command: run
# Answer: PASS
# Because: closed: 100 / (5 + 0.06) = 19.8/s; db 40 %
duration: 5min
nodes:
  crm: { model: service, params: { operations: [ compute 15ms, call db.read ] } }
  db: { model: postgres, params: { cores: 2, service: 40ms } }
clients:
  agents: { target: crm, count: 100, arrivals: closed(think=5s) }
expect:
  - throughput(agents) > 18/s
  - utilization(db.cores) < 50%
