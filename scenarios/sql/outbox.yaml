# yaml-language-server: $schema=../foretell.schema.json
#
# A relay polls an outbox for ids above the last one that it has seen. An id is drawn at the insert, not at the commit. If
# event 2 commits before event 1, a poll between the commits sees 2, and no later poll asks for 1. A flag on each row
# does not depend on the order.
#
# This needs PostgreSQL and the package pg. The first hunt finds the bug, and the second finds no failure:
#
#     foretell hunt scenarios/sql/outbox.yaml
#     foretell hunt scenarios/sql/outbox.yaml --set nodes.relay.env.POLL_BY=flag
name: An outbox that is polled by id
question: Is every order shipped?
duration: 4s
nodes:
  web: { code: ./outbox/server.ts, count: 2 }
  relay: { code: ./outbox/relay.ts, env: { POLL_BY: id } }
  db: { model: databases/postgres-server, params: { schema: ./outbox/schema.sql } }
clients:
  app:
    target: web
    driver: ./shared/driver.ts
    arrivals: poisson(30/s)
    until: 1s
    keys: uniform(10)
    operations: { write: 100% }
expect:
  - no-rows(db, "SELECT id FROM orders EXCEPT SELECT order_id FROM shipments") within 2s
