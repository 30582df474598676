# yaml-language-server: $schema=../foretell.schema.json
#
# Five nodes speak Maelstrom's protocol, and pass each message to their neighbours. Without retries, a partition keeps a
# message from a node for good. Only the second hunt finds no failure:
#
#     foretell hunt scenarios/programs/broadcast.yaml
#     foretell hunt scenarios/programs/broadcast.yaml --set nodes.n.env.RETRY=yes
name: A broadcast without retries
question: Does a broadcast reach every node after a partition?
duration: 5s
nodes:
  n: { code: ./broadcast/node.ts, count: 5, protocol: maelstrom, topology: grid, env: { RETRY: no } }
clients:
  app: { target: n, workload: broadcast, arrivals: poisson(10/s) }
expect:
  - set-full(app)
hunt: { kinds: [partition] }
