# yaml-language-server: $schema=../foretell.schema.json
#
# The script below provokes the anomaly. `foretell run` tries one isolation level, and `foretell sweep` tries all of them.
name: Write skew on a predicate (G2)
question: Can two transactions both see that no matching row exists, and both insert one?
duration: 5s
nodes:
  db: { model: transactions/store, params: { isolation: snapshot-isolation } }
clients:
  app:
    target: db
    script: |
      insert into test values (1, 10), (2, 20);
      begin; -- T1
      select * from test where value > 25; -- T1. Shows nothing
      begin; -- T2
      select * from test where value > 25; -- T2. Shows nothing
      insert into test values (3, 30); -- T1
      insert into test values (4, 40); -- T2
      commit; -- T1
      commit; -- T2
expect:
  - read-uncommitted(app)
observe:
  - prevented(app)
  - never-shows(app.G2)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
report: [guarantees]
