# yaml-language-server: $schema=../foretell.schema.json
#
# The script below provokes the anomaly. `foretell run` tries one isolation level, and `foretell sweep` tries all of them.
name: Dirty write (G0)
question: Can two transactions write the same two rows, so that each row ends up with the value of a different transaction?
duration: 5s
nodes:
  db: { model: transactions/store, params: { isolation: read-uncommitted } }
clients:
  app:
    target: db
    script: |
      insert into test values (1, 10), (2, 20);
      begin; -- T1
      update test set value = 11 where id = 1; -- T1
      begin; -- T2
      update test set value = 12 where id = 1; -- T2
      update test set value = 22 where id = 2; -- T2
      update test set value = 21 where id = 2; -- T1
      commit; -- T1
      commit; -- T2
      select * from test; -- Shows 1 => 12, 2 => 21
expect:
  - read-uncommitted(app)
observe:
  - prevented(app)
  - never-shows(app.G0)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
report: [guarantees]
