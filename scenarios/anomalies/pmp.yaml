# yaml-language-server: $schema=../foretell.schema.json
#
# The script below provokes the anomaly. `foretell run` tries one isolation level, and `foretell sweep` tries all of them.
name: Predicate-many-preceders (PMP)
question: Can the same query find a new row within one transaction?
duration: 5s
nodes:
  db: { model: transactions/store, params: { isolation: repeatable-read } }
clients:
  app:
    target: db
    script: |
      insert into test values (1, 10), (2, 20);
      begin; -- T1
      select * from test where value > 25; -- T1. Shows nothing
      begin; -- T2
      insert into test values (3, 30); -- T2
      commit; -- T2
      select * from test where value > 25; -- T1. Shows 3 => 30
      commit; -- T1
expect:
  - read-uncommitted(app)
observe:
  - prevented(app)
  - never-shows(app.G-single)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
report: [guarantees]
