# yaml-language-server: $schema=../foretell.schema.json
#
# foretell hunt --exhaustive finishes these bounds within a minute. The first election takes two timeouts, because a
# node that has just started refuses its vote until its own timer has fired.
name: Raft, in every order
question: Does Raft stay correct in every order of the events of an election and two operations?
duration: 3s
nodes:
  db: { model: consensus/raft, count: 3 }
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
  exhaustive: { operations: 2, timeouts: 2 }
