# yaml-language-server: $schema=../foretell.schema.json
#
# The script below provokes the anomaly. `foretell run` tries one isolation level, and `foretell sweep` tries all of them.
name: The read-only anomaly (Fekete, O’Neil and O’Neil 2004)
question: Can a read-only transaction see a state that no serial order produces?
duration: 5s
nodes:
  db: { model: transactions/store, params: { isolation: snapshot-isolation } }
clients:
  app:
    target: db
    script: |
      insert into test values (1, 10), (2, 20);
      begin; -- T1
      select * from test where id = 2; -- T1. Shows 2 => 20
      begin; -- T2
      update test set value = 21 where id = 2; -- T2
      commit; -- T2
      begin; -- T3
      select * from test; -- T3. Shows 1 => 10, 2 => 21
      commit; -- T3
      update test set value = 11 where id = 1; -- T1
      commit; -- T1
expect:
  - read-uncommitted(app)
observe:
  - prevented(app)
  - never-shows(app.G2-item)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
report: [guarantees]
