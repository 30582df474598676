# yaml-language-server: $schema=../foretell.schema.json
#
# An express service runs as real code. The service coalesces concurrent reads of a key, and has a
# planted race: a read can join a load that began before a completed write. The first hunt finds the stale read, and the
# second finds no failure:
#
#     npm install --prefix scenarios/programs
#     foretell hunt scenarios/programs/express.yaml
#     foretell hunt scenarios/programs/express.yaml --set nodes.web.env.FORGET_LOADS=true
name: An express service that coalesces reads
question: Does a read see every write that completed before it began?
duration: 2s
nodes:
  web:
    code: ./express/server.ts
    env: { FORGET_LOADS: "false" }
  db: { model: database }
clients:
  app: { target: web, driver: ./lru-cache/driver.ts, arrivals: poisson(50/s), keys: uniform(3) }
expect:
  - linearizable(app)
