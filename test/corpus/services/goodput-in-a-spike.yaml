# Command: run
# Answer: FAIL
# Because: the spike queues 400/s x 20s = 8000 requests, so all time out for about 45s; free fix: queueLimit of 50 to 500, or LIFO
name: Goodput during a spike
nodes:
  api: { model: service, params: { cores: 8, threads: 32, operations: [ compute exponential(8ms) ] } }
clients:
  users: { target: api, arrivals: "spike(700/s, 1400/s, at=20s, for=20s)", timeout: 1s }
expect:
  - throughput(users) > 600/s in every 5s
