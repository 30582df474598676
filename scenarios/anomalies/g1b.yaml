# yaml-language-server: $schema=../foretell.schema.json
#
# The script below provokes the anomaly. `foretell run` tries one isolation level, and `foretell sweep` tries all of them.
name: Intermediate read (G1b)
question: Can a transaction read a value that its writer replaces before the commit?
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
      select * from test where id = 1; -- T2. Shows 1 => 11
      update test set value = 12 where id = 1; -- T1
      commit; -- T1
      commit; -- T2
expect:
  - read-uncommitted(app)
observe:
  - prevented(app)
  - never-shows(app.G1b)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
report: [guarantees]
