# yaml-language-server: $schema=../foretell.schema.json
#
# Three nodes keep a counter in one of Maelstrom's services, with compare-and-set. That is correct on lin-kv. On seq-kv a
# read may be stale for ever, and lww-kv also loses additions. Two more nodes issue ids from lin-tso. Only the first
# command finds no failure:
#
#     foretell run scenarios/programs/services.yaml
#     foretell run scenarios/programs/services.yaml --set nodes.n.env.STORE=seq-kv
#     foretell run scenarios/programs/services.yaml --set nodes.n.env.STORE=lww-kv
name: A counter on Maelstrom's services
question: Does every node read the sum of all additions in the end?
duration: 2s
nodes:
  n: { code: ./services/node.ts, count: 3, protocol: maelstrom, env: { STORE: lin-kv } }
  issuer: { code: ./services/node.ts, count: 2, protocol: maelstrom }
  lin-kv: { model: maelstrom/lin-kv }
  seq-kv: { model: maelstrom/seq-kv }
  lww-kv: { model: maelstrom/lww-kv }
  lin-tso: { model: maelstrom/lin-tso }
clients:
  app: { target: n, workload: g-counter, arrivals: poisson(30/s) }
  ids: { target: issuer, workload: unique-ids, arrivals: poisson(10/s) }
expect:
  - pn-counter(app)
  - unique-ids(ids)
