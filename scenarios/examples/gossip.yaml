# yaml-language-server: $schema=../foretell.schema.json
#
# Ten thousand peers spread an update. Each contacts a random peer about every 100 ms.
name: A rumour among ten thousand peers
question: How long does an update take to reach all nodes?
duration: 3s
runs: 1
nodes:
  peers: { model: examples/gossip, count: 10000 }
clients:
  teller: { target: peers, arrivals: "trace([500ms])", operations: { write: 100% } }
expect:
  - availability(teller) >= 100%
