# yaml-language-server: $schema=../foretell.schema.json
#
# The application makes four attempts, and the SDK that it calls makes three. While the provider fails, each operation
# therefore sends it 4 × 3 = 12 requests. If only the SDK retries, each operation sends 3.
#
#     foretell sweep scenarios/services/retry-amplification.yaml
#
# EXPECTED: fail
name: Retries around an SDK that retries
question: Does a failing provider receive fewer than four requests per operation?
duration: 30s
nodes:
  app: { model: service, params: { operations: [ call sdk ] }, calls: { sdk: { attempts: 4 } } }
  sdk: { model: service, params: { operations: [ call provider ] }, calls: { provider: { attempts: 3 } } }
  provider: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  users: { target: app, arrivals: poisson(5/s), operations: { chat: 100% } }
faults:
  - { at: 10s, for: 10s, fail: provider }
expect:
  - amplification(provider) < 4 during faults
sweep:
  retries:
    in both layers: {}
    only in the SDK: { nodes.app.calls.sdk.attempts: 1 }
