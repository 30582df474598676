# yaml-language-server: $schema=../foretell.schema.json
#
# The database restarts, and is down for 2 s. PgBouncer loses its server connections, and the next query makes it log in
# again, which fails. It then makes no attempt for 15 s (server_login_retry), and refuses all queries. At 20 queries per
# second, 15 × 20 = 300 of 1,200 fail, instead of 2 × 20 = 40. With a retry after 1 s, the outage ends at most 1.3 s
# after the restart.
#
#     foretell run scenarios/databases/pooler-restart.yaml
#     foretell sweep scenarios/databases/pooler-restart.yaml
#
# EXPECTED: fail
name: PgBouncer turns a restart of 2 s into an outage of 15 s
question: Do 90 % of the queries succeed in the minute in which the database restarts?
duration: 1min
warmUp: 0s
nodes:
  api:
    model: service
    params: { operations: [ call pooler ] }
    calls:
      pooler: { like: pg@8 }
  pooler: { model: databases/pooler, params: { like: pgbouncer@1.18, upstream: db } }
  db: { model: database, params: { service: 2ms } }
clients:
  users: { target: api, arrivals: constant(20/s), operations: { read: 100% }, timeout: 2s }
faults:
  - { at: 20s, crash: db, for: 2s }
expect:
  - availability(users) > 90%
sweep:
  change:
    none: {}
    a login retry of 1 s: { nodes.pooler.params.loginRetry: 1s }
