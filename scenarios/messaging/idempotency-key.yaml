# yaml-language-server: $schema=../foretell.schema.json
#
# A worker sends a mail and then records it. If the database fails, the job is delivered again, and the worker calls the
# provider a second time. Both calls have the same idempotency key, which is derived from the id of the message. A provider that
# stores its keys sends one mail. One that does not sends two. The inbox does the same for the database if the worker crashes.
#
#     foretell run scenarios/messaging/idempotency-key.yaml
#     foretell run scenarios/messaging/idempotency-key.yaml --set nodes.mail.params.idempotencyKeyTtl=none
name: A mail with an idempotency key
question: Does an idempotency key prevent a second mail when a job is retried?
duration: 30s
nodes:
  api: { model: service, params: { operations: [ publish jobs ] } }
  jobs: { model: messaging/queue, params: { consumers: worker, maxDeliveries: 3 } }
  worker: { model: service, params: { operations: [ call mail.send, call db.write ] } }
  mail: { model: service, params: { idempotencyKeyTtl: 24h, operations: [ wait 100ms ] } }
  db: { model: database, params: { inbox: true } }
clients:
  users: { target: api, arrivals: constant(2/s), operations: { notify: 100% } }
faults:
  - { at: 10s, for: 10s, fail: db, share: 30% }
expect:
  - no-duplicates(worker)
