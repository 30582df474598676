# yaml-language-server: $schema=../foretell.schema.json
#
# Two doctors are on call (value 1). Each may leave if the other stays, and both try concurrently. They write different rows,
# so snapshot isolation sees no conflict (Cahill, Röhm and Fekete 2008). Locking the rows that they read helps at every
# level.
#
#     foretell sweep scenarios/transactions/doctors.yaml
name: Two doctors go off call
question: Which isolation levels keep one doctor on call?
duration: 5s
nodes:
  db: { model: transactions/store, params: { isolation: snapshot-isolation } }
clients:
  app:
    target: db
    script: |
      insert into on_call values (1, 1), (2, 1);
      begin; -- T1
      begin; -- T2
      select * from on_call where value = 1; -- T1. Shows 1 => 1, 2 => 1
      select * from on_call where value = 1; -- T2. Shows 1 => 1, 2 => 1
      update on_call set value = 0 where id = 1; -- T1
      update on_call set value = 0 where id = 2; -- T2
      commit; -- T1
      commit; -- T2
      select * from on_call where value = 1; -- Shows nothing
expect:
  - read-committed(app)
observe:
  - prevented(app)
  - never-shows(app.write-skew)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
  query:
    select: {}
    select for update:
      clients.app.script: |
        insert into on_call values (1, 1), (2, 1);
        begin; -- T1
        begin; -- T2
        select * from on_call where value = 1 for update; -- T1. Shows 1 => 1, 2 => 1
        select * from on_call where value = 1 for update; -- T2. Shows 1 => 1, 2 => 1
        update on_call set value = 0 where id = 1; -- T1
        update on_call set value = 0 where id = 2; -- T2
        commit; -- T1
        commit; -- T2
        select * from on_call where value = 1; -- Shows nothing
report: [guarantees]
