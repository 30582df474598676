# yaml-language-server: $schema=../foretell.schema.json
#
# foretell hunt --exhaustive finishes these bounds within a minute.
name: Quorums, in every order
question: Does a client of a leaderless store read its own write in every order of the events of two operations and a crash?
duration: 3s
nodes:
  db: { model: replication/leaderless, count: 3 }
clients:
  app:
    count: 3
    target: db
    arrivals: poisson(50/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(2)
expect:
  - read-your-writes(app)
hunt:
  exhaustive: { operations: 2, crashes: 1 }
