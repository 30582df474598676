# yaml-language-server: $schema=../foretell.schema.json
#
# The script below provokes the anomaly. `foretell run` tries one isolation level, and `foretell sweep` tries all of them.
name: Read skew (G-single)
question: Can a transaction see one row before a transfer, and the other after it?
duration: 5s
nodes:
  db: { model: transactions/store, params: { isolation: read-committed } }
clients:
  app:
    target: db
    script: |
      insert into test values (1, 10), (2, 20);
      begin; -- T1
      select * from test where id = 1; -- T1. Shows 1 => 10
      begin; -- T2
      update test set value = value + 5 where id = 1; -- T2
      update test set value = value - 5 where id = 2; -- T2
      commit; -- T2
      select * from test where id = 2; -- T1. Shows 2 => 15
      commit; -- T1
expect:
  - read-uncommitted(app)
observe:
  - prevented(app)
  - never-shows(app.G-single-item)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
report: [guarantees]
