# yaml-language-server: $schema=../foretell.schema.json
#
# With n active queries, each takes 1 + 0.001 n (n - 1) times as long. The 8 cores then complete
# min(n, 8) / (10 ms × that factor) queries a second: 758 at n = 8, but only 312 at n = 40. More than 650 a second
# need from 7 to 15 active queries, so a pool can be too small or too large.
#
#     foretell run scenarios/databases/pool-size.yaml --set 'nodes.api.calls.db.limit=pool(40)'
#     foretell size scenarios/databases/pool-size.yaml --vary 'nodes.api.calls.db.limit=pool(1..64)'
name: The best size of a connection pool
question: Which pool size gives the highest throughput?
duration: 30s
warmUp: 1s
nodes:
  api:
    model: service
    params:
      operations: [ call db ]
    calls:
      db: { limit: pool(10), timeout: 10s }
  db:
    model: database
    params: { cores: 8, service: exponential(10ms), crosstalk: 0.1% }
network: { latency: 50us }
clients:
  users:
    target: api
    count: 100
    arrivals: closed(think=0s)
    operations: { read: 100% }
expect:
  - throughput(users) > 650/s
