# Command: size --vary nodes.bouncer.params.poolSize=5..40
# Answer: 13
# Because: 500/s x 23 ms = 11.5 connections. M/M/12 then has a p99 above 200 ms, and M/M/13 one of about 120 ms.
# Corrected: The first answer, 12, omitted the round trip of 2 ms, during which a query holds its connection.
question: What is the smallest PgBouncer pool that keeps dashboard queries below 160 ms?
nodes:
  app:
    model: service
    count: 6
    params: { cores: 2, operations: { chart: [ compute 1ms, call bouncer.read ] } }
  bouncer: { model: databases/pooler, params: { upstream: db, poolSize: 20 } }
  db: { model: postgres, params: { cores: 32, service: exponential(21ms) } }
clients:
  analysts: { target: app, arrivals: poisson(500/s), keys: uniform(100k), timeout: 2s }
expect:
  - p99(analysts) < 160ms
