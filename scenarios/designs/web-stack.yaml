# yaml-language-server: $schema=../foretell.schema.json
#
# A balancer, an API, Redis and PostgreSQL with two replicas. Change any value; try a fourth database node.
# `npx foretell models` lists more components, such as a CDN and queues.
#
#     foretell size scenarios/designs/web-stack.yaml --vary nodes.postgres.count=3..5 --slo "p99(users) < 100ms in every 10s"
name: Web stack
question: Does the site meet its SLO if Redis restarts at the daily peak?
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 3
    params:
      cores: 2
      operations:
        read: [ compute 3ms, call redis, if missing: [ call postgres, call redis.fill ] ]
        write: [ compute 3ms, call postgres, call redis.invalidate ]
    calls:
      redis: { fallback: value(null) }
      postgres: { balance: read-replicas, limit: pool(20) }
  redis: { model: caching/cache, params: { like: redis, capacity: 100k } }
  postgres: { model: database, count: 3, params: { cores: 4, service: exponential(8ms) } }
clients:
  users:
    target: lb
    arrivals: daily(400/s, peak=3, at=20:00)
    operations: { read: 98%, write: 2% }
    keys: zipf(100k, 1)
faults:
  - { at: 15s, for: 2s, crash: redis }
expect:
  - p99(users) < 800ms in every 10s
  - availability(users) > 99.9% in every 10s
