# yaml-language-server: $schema=../foretell.schema.json
#
# foretell hunt --exhaustive finishes these bounds within a minute.
name: A leader with followers, in every order
question: Is a store with a leader linearizable in every order of the events of two operations and two crashes?
duration: 3s
nodes:
  db: { model: replication/leader-follower, count: 3 }
clients:
  app:
    count: 3
    target: db
    arrivals: poisson(50/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(2)
expect:
  - linearizable(app)
hunt:
  exhaustive: { operations: 2, crashes: 2 }
