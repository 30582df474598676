# yaml-language-server: $schema=../foretell.schema.json
#
# The database is down for 30 s. One thread of HikariCP opens all connections, and pauses after each failed login. In
# version 4 it tries after 28.3 s and then after 38.3 s. A query waits for 30 s, so those of the first 8.3 s fail:
# 8.3 × 5 = 42 of 300. Version 6 pauses for at most 5 s, and happens to try after 30.1 s.
#
#     foretell run scenarios/databases/hikari-outage.yaml
#     foretell sweep scenarios/databases/hikari-outage.yaml
#
# EXPECTED: fail
name: HikariCP recovers later than its database
question: Does a connectionTimeout of 30 s hide a database outage of 30 s?
duration: 1min
warmUp: 0s
nodes:
  api:
    model: service
    params: { operations: [ call db ] }
    calls:
      db: { like: hikari@4 }
  db: { model: database, params: { service: 2ms } }
clients:
  users: { target: api, arrivals: constant(5/s), operations: { read: 100% }, timeout: 40s }
faults:
  - { at: 5s, crash: db, for: 30s }
expect:
  - availability(users) > 95%
sweep:
  change:
    version 4: {}
    version 6: { nodes.api.calls.db.like: hikari@6 }
